/// An object store for continuous backups in S3, or in a compatible server: [S3ObjectStore].
@NullMarked
package io.balsa.s3;

import org.jspecify.annotations.NullMarked;
