/** Test data that needs the package-private encoding of changes of members. */
@NullMarked
package io.hotshot4j.node.members;

import org.jspecify.annotations.NullMarked;
