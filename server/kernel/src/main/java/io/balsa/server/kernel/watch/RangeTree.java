package io.balsa.server.kernel.watch;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;

import org.jspecify.annotations.Nullable;

import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// An interval tree: a map from ranges to values that finds a range containing a key in logarithmic
/// time.
///
/// It is a treap, sorted by range start, then by range end. Each node stores the largest end in its
/// subtree.
final class RangeTree<V> {
    private final RandomGenerator random;
    private @Nullable Node<V> root;

    /// @param random draws the priorities, which clients must not be able to predict
    RangeTree(RandomGenerator random) {
        this.random = random;
    }

    record Entry<V>(KeyRange keys, V value) {}

    private static final class Node<V> {
        final KeyRange keys;
        final V value;
        final int priority;
        @Nullable Node<V> left;
        @Nullable Node<V> right;

        /// The range with the largest end, of this node and all below it.
        KeyRange farthest;

        Node(KeyRange keys, V value, int priority) {
            this.keys = keys;
            this.value = value;
            this.priority = priority;
            this.farthest = keys;
        }

        /// Computes [#farthest] again after the nodes below have changed.
        Node<V> update() {
            farthest = keys;
            include(left);
            include(right);
            return this;
        }

        private void include(@Nullable Node<V> below) {
            if (below != null && compareEnds(below.farthest, farthest) > 0) {
                farthest = below.farthest;
            }
        }
    }

    V computeIfAbsent(KeyRange keys, Supplier<V> value) {
        var node = node(keys);
        if (node == null) {
            node = new Node<>(keys, value.get(), random.nextInt());
            root = insert(root, node);
        }
        return node.value;
    }

    /// Removes a range if `condition`, which may change its value, says so.
    void removeIf(KeyRange keys, Predicate<V> condition) {
        var node = node(keys);
        if (node != null && condition.test(node.value)) {
            root = delete(root, keys);
        }
    }

    /// The value of any range, or null if there is none.
    @Nullable V any() {
        return root == null ? null : root.value;
    }

    /// The first range that contains `key`, or null.
    ///
    /// @param after skip this range and all that are sorted before it
    @Nullable Entry<V> next(Bytes key, @Nullable KeyRange after) {
        var node = find(root, key, after, _ -> true);
        return node == null ? null : new Entry<>(node.keys, node.value);
    }

    /// Visits the ranges that contain `key` in order, until `isLast` is true for a value.
    void visit(Bytes key, Predicate<V> isLast) {
        find(root, key, null, isLast);
    }

    private static <V> @Nullable Node<V> find(
            @Nullable Node<V> top, Bytes key, @Nullable KeyRange after, Predicate<V> condition) {
        for (var node = top; node != null && endsBehind(node.farthest, key); node = node.right) {
            if (after == null || compare(node.keys, after) > 0) {
                var found = find(node.left, key, after, condition);
                if (found != null || node.keys.key().compareTo(key) > 0) {
                    return found;
                }
                if (endsBehind(node.keys, key) && condition.test(node.value)) {
                    return node;
                }
            }
        }
        return null;
    }

    private @Nullable Node<V> node(KeyRange keys) {
        var node = root;
        while (node != null) {
            var order = compare(keys, node.keys);
            if (order == 0) {
                return node;
            }
            node = order < 0 ? node.left : node.right;
        }
        return null;
    }

    private static <V> Node<V> insert(@Nullable Node<V> top, Node<V> node) {
        if (top == null) {
            return node;
        }
        if (node.priority > top.priority) {
            split(top, node);
            return node.update();
        }
        if (compare(node.keys, top.keys) < 0) {
            top.left = insert(top.left, node);
        } else {
            top.right = insert(top.right, node);
        }
        return top.update();
    }

    /// Divides the tree `top` into the subtrees of `node`.
    private static <V> void split(@Nullable Node<V> top, Node<V> node) {
        if (top == null) {
            node.left = null;
            node.right = null;
        } else if (compare(top.keys, node.keys) < 0) {
            split(top.right, node);
            top.right = node.left;
            node.left = top.update();
        } else {
            split(top.left, node);
            top.left = node.right;
            node.right = top.update();
        }
    }

    private static <V> @Nullable Node<V> delete(@Nullable Node<V> top, KeyRange keys) {
        if (top == null) {
            return null;
        }
        var order = compare(keys, top.keys);
        if (order == 0) {
            return merge(top.left, top.right);
        }
        if (order < 0) {
            top.left = delete(top.left, keys);
        } else {
            top.right = delete(top.right, keys);
        }
        return top.update();
    }

    private static <V> @Nullable Node<V> merge(@Nullable Node<V> left, @Nullable Node<V> right) {
        if (left == null || right == null) {
            return left == null ? right : left;
        }
        if (left.priority > right.priority) {
            left.right = merge(left.right, right);
            return left.update();
        }
        right.left = merge(left, right.left);
        return right.update();
    }

    private static int compare(KeyRange one, KeyRange other) {
        var order = one.key().compareTo(other.key());
        return order != 0 ? order : compareEnds(one, other);
    }

    static int compareEnds(KeyRange one, KeyRange other) {
        if (one.isUnbounded() || other.isUnbounded()) {
            return Boolean.compare(one.isUnbounded(), other.isUnbounded());
        }
        return one.end().compareTo(other.end());
    }

    private static boolean endsBehind(KeyRange range, Bytes key) {
        return range.isUnbounded() || range.end().compareTo(key) > 0;
    }
}
