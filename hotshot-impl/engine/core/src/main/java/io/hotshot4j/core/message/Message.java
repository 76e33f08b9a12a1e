package io.hotshot4j.core.message;

/** A message between nodes. */
public sealed interface Message
    permits ViewMessage, Certificates, PayloadMessage, RequestMessage, ResponseMessage {}
