package io.balsa.raft.log.segment;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.raft.model.EntryId;

import java.io.IOException;
import java.nio.ByteBuffer;

/// One file of the log. Only the writer accesses its write position.
final class Segment {
    /// The size of a segment without its frames: the header and the seal.
    static final int OVERHEAD_BYTES = SegmentHeader.BYTES + LogFormat.SLOT_BYTES;

    private static final String SUFFIX = ".log";

    private final SegmentHeader header;
    private DiskFile file;
    private int end = SegmentHeader.BYTES;
    private int chain;
    private int readers;
    private boolean isRetired;

    Segment(SegmentHeader header, DiskFile file) {
        this.header = header;
        this.file = file;
        this.chain = header.previous();
    }

    /// Creates a segment that continues after `lastEntry`, the last entry of the log. It is part of
    /// the log once the segment before is sealed.
    static Segment create(Disk disk, SegmentHeader header) throws IOException {
        return create(disk, name(header.number()), header);
    }

    static Segment create(Disk disk, String name, SegmentHeader header) throws IOException {
        var file = disk.create(name, header.bytes());
        try {
            file.write(0, header.encoded());
            return new Segment(header, file);
        } catch (IOException | RuntimeException failure) {
            file.close();
            throw failure;
        }
    }

    static String name(long number) {
        return "%010d%s".formatted(number, SUFFIX);
    }

    /// The number in the name of a segment, quarantined or not; 0 if there is none.
    static long numberOf(String name) {
        return name.matches("\\d{10}\\..*") ? Long.parseLong(name.substring(0, 10)) : 0;
    }

    static boolean isName(String name) {
        return name.endsWith(SUFFIX);
    }

    /// Whether this is the name of a segment with a lower number.
    static boolean isNameBefore(String name, long number) {
        return name.compareTo(name(number)) < 0 && name.matches("\\d{10}\\" + SUFFIX);
    }

    /// The header of the segment that follows this one, with space for a frame of `frameBytes`.
    SegmentHeader next(EntryId lastEntry, int segmentBytes, long frameBytes) {
        var needed = Math.toIntExact(frameBytes + OVERHEAD_BYTES);
        var bytes = Math.max(segmentBytes, LogFormat.alignedUp(needed, SegmentedLog.PAGE_BYTES));
        return new SegmentHeader(number() + 1, chain, lastEntry, bytes);
    }

    /// Marks this segment as full. Durable when this returns. The next segment exists already, and
    /// its chain does not include the seal.
    void seal() throws IOException {
        var slot = ByteBuffer.allocate(LogFormat.SLOT_BYTES);
        FrameMarker.seal(chain).put(slot, 0, place(end));
        file.write(end, slot);
        advance(LogFormat.SLOT_BYTES, chain);
    }

    /// Advances past `bytes` of written or recovered data, which end with a marker whose checksum
    /// is `chain`.
    void advance(int bytes, int chain) {
        end += bytes;
        this.chain = chain;
    }

    /// Prepares this segment, which has only zeros after its end, for appends. Call it before any
    /// concurrent read.
    void reopenToAppend(Disk disk) throws IOException {
        file = disk.reopenToAppend(file, end);
    }

    /// A read begins: the file must stay open.
    synchronized void acquire() {
        readers++;
    }

    synchronized void release() throws IOException {
        readers--;
        closeIfUnused();
    }

    /// The file was deleted. Closes it once its last reader is done.
    synchronized void retire() throws IOException {
        isRetired = true;
        closeIfUnused();
    }

    private void closeIfUnused() throws IOException {
        if (isRetired && readers == 0) {
            file.close();
        }
    }

    FrameMarker.Place place(int offset) {
        return new FrameMarker.Place(number(), offset);
    }

    long number() {
        return header.number();
    }

    SegmentHeader header() {
        return header;
    }

    DiskFile file() {
        return file;
    }

    int bytes() {
        return header.bytes();
    }

    /// The position of the next frame.
    int end() {
        return end;
    }

    /// The checksum of the last marker.
    int chain() {
        return chain;
    }

    /// The largest frame that still fits, with the seal after it.
    int freeBytes() {
        return bytes() - end - LogFormat.SLOT_BYTES;
    }
}
