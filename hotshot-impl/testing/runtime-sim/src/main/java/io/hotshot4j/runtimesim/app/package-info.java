/**
 * The simulator for an embedder's own application: {@link
 * io.hotshot4j.runtimesim.app.ApplicationSimulation}. The application is called one call at a time,
 * while the thread that runs the simulation waits or by that thread itself.
 */
@NullMarked
package io.hotshot4j.runtimesim.app;

import org.jspecify.annotations.NullMarked;
