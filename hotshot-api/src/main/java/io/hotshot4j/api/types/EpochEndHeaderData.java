package io.hotshot4j.api.types;

/**
 * The application data of a header that ends its epoch, together with the next epoch's committee
 * and protocol version. {@link BlockHeader} is a released record and cannot gain a component, so it
 * stores this in place of the plain bytes. Instances never leave the header.
 */
final class EpochEndHeaderData extends Bytes {
  final Bytes application;
  final NextEpoch next;

  EpochEndHeaderData(Bytes application, NextEpoch next) {
    super(application);
    this.application = application;
    this.next = next;
  }
}
