/// Conversions and checksums that the APIs and the snapshot file format share.
@NullMarked
package io.balsa.server.kernel.codec;

import org.jspecify.annotations.NullMarked;
