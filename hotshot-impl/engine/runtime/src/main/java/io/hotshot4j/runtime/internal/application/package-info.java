/**
 * Calls the application to build, validate and apply blocks. All calls are made on one lane. Stages
 * may complete on any thread, and their continuations run on the lane or the replica thread.
 */
@NullMarked
package io.hotshot4j.runtime.internal.application;

import org.jspecify.annotations.NullMarked;
