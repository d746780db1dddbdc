/// The revision files, which hold all values and changes on disk. Start with [RevisionFiles].
@NullMarked
package io.balsa.kv.store.files;

import org.jspecify.annotations.NullMarked;
