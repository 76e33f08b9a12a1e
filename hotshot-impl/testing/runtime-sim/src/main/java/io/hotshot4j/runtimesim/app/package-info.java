/**
 * Tests your own application on a simulated network; see {@link
 * io.hotshot4j.runtimesim.app.ApplicationSimulation}. Calls to the application never overlap: they
 * run on the thread that runs the simulation, or while that thread waits.
 */
@NullMarked
package io.hotshot4j.runtimesim.app;

import org.jspecify.annotations.NullMarked;
