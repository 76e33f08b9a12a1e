/** Where members listen: signed records, and the file that remembers them. */
@NullMarked
package io.hotshot4j.transport.tcp.internal.address;

import org.jspecify.annotations.NullMarked;
