package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletionStage;

/** Shows the audit what a correct node signs and decides. It changes nothing. */
record Probe(World world, Site site) implements NodeExtension {
  Signer watching(Signer signer) {
    return new Signer() {
      @Override
      public PublicKey publicKey() {
        return signer.publicKey();
      }

      @Override
      public CompletionStage<Signature> sign(Statement statement) {
        world.universe.guard(() -> world.audit.onSigned(site, statement));
        return signer.sign(statement);
      }
    };
  }

  @Override
  public Application wrapApplication(NodeRun run, Application application) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (method.getName().equals("onDecide")) {
            world.universe.guard(() -> world.audit.onDecided(site, (DecidedBlock) arguments[0]));
          } else if (method.getName().equals("restore") && site.node().isPresent()) {
            world.log(site + " restores a peer's snapshot");
            world.count("snapshots from peers");
          }
          try {
            return method.invoke(application, arguments);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        };
    Class<?>[] types = {StreamingSnapshotApplication.class};
    return (Application) Proxy.newProxyInstance(types[0].getClassLoader(), types, handler);
  }
}
