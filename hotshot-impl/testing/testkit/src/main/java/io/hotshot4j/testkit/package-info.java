/**
 * JUnit 5 conformance kits for implementations of the SPIs. Extend an SPI's kit in a test class,
 * implement its factory method, and run it with your other tests.
 *
 * <p>Each test checks one requirement of the contract and is named after it. A kit requires nothing
 * that the contract leaves open. Optional guarantees, such as ordering, are declared by overriding
 * a method that returns {@code false} by default. Tests run on the runner's thread and start
 * further threads as needed; each kit instance is used for one test.
 */
@NullMarked
package io.hotshot4j.testkit;

import org.jspecify.annotations.NullMarked;
