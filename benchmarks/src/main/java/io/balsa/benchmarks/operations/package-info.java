/// Times the operations other than puts, gets and lists, through every interface, beside etcd.
@NullMarked
package io.balsa.benchmarks.operations;

import org.jspecify.annotations.NullMarked;
