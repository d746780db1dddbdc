package io.balsa.server.setting;

import static java.util.stream.Collectors.joining;

import io.balsa.server.kernel.membership.Address;

import tools.jackson.databind.node.StringNode;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The values that a [Setting] may have.
///
/// Every source supplies a *literal*: a `String`, `Long`, `Double`, `Boolean` or `List`, as TOML
/// has them. The type checks it, and converts it to what the code uses.
///
/// @param max the largest number that it accepts
/// @param parser throws [Invalid], or any `IllegalArgumentException` that describes the literal
public record SettingType<T>(Kind kind, long max, Function<Object, T> parser) {
    /// Stands for 0 where that means "never". It has as many nanoseconds as a `long` can count.
    public static final Duration NEVER = Duration.ofNanos(Long.MAX_VALUE);

    private static final long SECONDS_MAX = Duration.ofDays(36_600).toSeconds();

    public static final SettingType<Boolean> FLAG = of(Kind.FLAG, Boolean.class, "true or false");
    public static final SettingType<String> TEXT = of(Kind.TEXT, String.class, "a quoted string");
    public static final SettingType<String> WORD = TEXT.map(SettingType::notBlank);
    public static final SettingType<Path> PATH = WORD.map(Path::of);
    public static final SettingType<Address> ADDRESS = WORD.map(Address::parse);
    public static final SettingType<List<String>> WORDS = listOf(TEXT);
    public static final SettingType<Double> FRACTION =
            of(Kind.FRACTION, Number.class, "a number")
                    .map(Number::doubleValue)
                    .that(number -> number >= 0 && number <= 1, "from 0 to 1");
    public static final SettingType<Long> SIZE = number(0, 1L << 40);
    public static final SettingType<Long> SIZE_OR_NEVER =
            SIZE.map(size -> size == 0 ? Long.MAX_VALUE : size);
    public static final SettingType<Integer> COUNT = integer(1, 64 << 20);
    public static final SettingType<Duration> MILLIS = millis(Duration.ofDays(1).toMillis());
    public static final SettingType<Duration> SECONDS = seconds(1);
    public static final SettingType<Duration> SECONDS_OR_NEVER =
            seconds(0).map(time -> time.isZero() ? NEVER : time);

    /// What the text of an option or a variable stands for.
    public enum Kind {
        TEXT,
        FLAG,
        INTEGER,
        FRACTION;

        /// The text itself if it is not of this kind, for the parser to reject.
        public Object literal(String text) {
            try {
                return switch (this) {
                    case TEXT -> text;
                    case FLAG -> text.matches("true|false") ? (Object) Boolean.valueOf(text) : text;
                    case INTEGER -> Long.valueOf(text);
                    case FRACTION -> Double.valueOf(text);
                };
            } catch (NumberFormatException _) {
                return text;
            }
        }
    }

    /// A rejected literal. The message completes a sentence that begins with the key.
    public static final class Invalid extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        public Invalid(String predicate) {
            super(predicate);
        }

        public Invalid(String expected, Object literal) {
            this("must be %s, not %s".formatted(expected, format(literal)));
        }

        /// The whole sentence. A message that begins with a dot is about a field of the value.
        public String about(String key) {
            var predicate = String.valueOf(getMessage());
            return key + (predicate.startsWith(".") ? "" : " ") + predicate;
        }
    }

    private static <T> SettingType<T> of(Kind kind, Class<T> literals, String expected) {
        return new SettingType<>(
                kind,
                Long.MAX_VALUE,
                literal -> {
                    if (!literals.isInstance(literal)) {
                        throw new Invalid(expected, literal);
                    }
                    return literals.cast(literal);
                });
    }

    public static SettingType<Long> number(long min, long max) {
        var any = of(Kind.INTEGER, Long.class, "an integer");
        var checked =
                any.that(number -> number <= max, "at most " + max)
                        .map(number -> atLeast(min, number));
        return new SettingType<>(Kind.INTEGER, max, checked.parser);
    }

    private static long atLeast(long min, long number) {
        if (number < min) {
            throw new Invalid(
                    min == 0 ? "cannot be negative" : "must be greater than " + (min - 1));
        }
        return number;
    }

    public static SettingType<Integer> integer(int min, int max) {
        return number(min, max).map(Long::intValue);
    }

    public static SettingType<Duration> millis(long max) {
        return number(1, max).map(Duration::ofMillis);
    }

    public static SettingType<Duration> seconds(long min) {
        return number(min, SECONDS_MAX).map(Duration::ofSeconds);
    }

    private static String notBlank(String text) {
        if (text.isBlank()) {
            throw new Invalid("cannot be empty");
        }
        return text;
    }

    /// A constant in any case, with `read-only` for `READ_ONLY`.
    public static <E extends Enum<E>> SettingType<E> choice(Class<E> type) {
        var constants = List.of(type.getEnumConstants());
        var words = constants.stream().map(SettingType::word).toList();
        return oneOf(words).map(word -> constants.get(words.indexOf(word)));
    }

    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static SettingType<String> oneOf(List<String> words) {
        return TEXT.map(text -> text.toLowerCase(Locale.ROOT))
                .that(words::contains, "one of " + String.join(", ", words));
    }

    /// An array, or a string with commas between the items.
    public static <T> SettingType<List<T>> listOf(SettingType<T> item) {
        return new SettingType<>(
                Kind.TEXT,
                Long.MAX_VALUE,
                literal -> {
                    var items =
                            literal instanceof List<?> array
                                    ? array
                                    : split(TEXT.parser.apply(literal));
                    return items.stream().map(item.parser).toList();
                });
    }

    /// The items between the commas, without the empty ones.
    public static List<String> split(String list) {
        return Stream.of(list.split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    public <U> SettingType<U> map(Function<T, U> conversion) {
        return new SettingType<>(kind, max, parser.andThen(conversion));
    }

    /// Rejects the values that are not valid.
    ///
    /// @param expected completes "must be …"
    public SettingType<T> that(Predicate<T> isValid, String expected) {
        return new SettingType<>(
                kind,
                max,
                literal -> {
                    var value = parser.apply(literal);
                    if (!isValid.test(value)) {
                        throw new Invalid(expected, literal);
                    }
                    return value;
                });
    }

    /// A literal in TOML's syntax.
    public static String format(Object literal) {
        return switch (literal) {
            case Number _, Boolean _ -> literal.toString();
            case List<?> items ->
                    items.stream().map(SettingType::format).collect(joining(", ", "[", "]"));
            case Map<?, ?> table ->
                    table.entrySet().stream()
                            .map(field -> field.getKey() + " = " + format(field.getValue()))
                            .collect(joining(", ", "{", "}"));
            default -> StringNode.valueOf(literal.toString()).toString();
        };
    }
}
