package io.hotshot4j.storage.internal;

/**
 * The location of a record in the log.
 *
 * @param segment the number of the segment; 0 means no record
 * @param frame the offset of the record's frame in the segment
 * @param records the number of records in the frame
 * @param record the index of the record in the frame, from 0
 * @param data the location of the record's data, if known without reading the frame's head
 */
record RecordLocation(long segment, long frame, int records, int record, Data data) {
  static final RecordLocation NONE = new RecordLocation(0, 0, 0, 0, Data.UNKNOWN);

  /**
   * The offset, length and checksum of a record's data.
   *
   * @param position offset in the segment
   * @param length bytes
   * @param crc CRC-32C of them
   */
  record Data(long position, int length, int crc) {
    static final Data UNKNOWN = new Data(0, 0, 0);
  }

  boolean isNone() {
    return segment == 0;
  }
}
