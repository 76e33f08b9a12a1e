import io.hotshot4j.api.app.Application
import io.hotshot4j.api.app.DecidedBlock
import io.hotshot4j.api.app.ProposedBlock
import io.hotshot4j.api.app.Verdict
import io.hotshot4j.api.types.Committee
import io.hotshot4j.api.types.Genesis
import io.hotshot4j.api.types.Transaction
import io.hotshot4j.node.Node
import io.hotshot4j.node.NodeHome
import io.hotshot4j.state.typed.Codec
import io.hotshot4j.state.typed.Positive
import io.hotshot4j.state.typed.Since
import io.hotshot4j.transport.tcp.MeshTransport
import java.net.InetAddress
import java.net.ServerSocket
import java.nio.file.Path
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CompletionStage
import kotlinx.coroutines.future.await
import kotlinx.coroutines.runBlocking

// snippet:calls
sealed interface Call

@JvmRecord data class Pay(@Positive val gwei: Long) : Call

@Since(2) @JvmRecord data class Rename(val name: String) : Call
// end:calls

abstract class Accepting : Application {
  override fun validate(block: ProposedBlock): CompletionStage<Verdict> =
    CompletableFuture.completedStage(Verdict.accept(block.parentState))
}

class NullableVoid : Accepting() {
  override fun onDecide(block: DecidedBlock): CompletionStage<Void?> = CompletableFuture.completedStage(null)
}

class PlainVoid : Accepting() {
  override fun onDecide(block: DecidedBlock): CompletionStage<Void> = CompletableFuture.allOf()
}

/** Uses the annotations of typed calls, and has two members decide over the mesh. */
fun main(): Unit = runBlocking {
  val codec = Codec.of(Call::class.java)
  check(codec.decode(codec.encode(Pay(1))) == Pay(1))
  check(runCatching { codec.decode(codec.encode(Pay(0))) }.isFailure)

  val homes = listOf("a", "b").map { NodeHome.of(Path.of(it)) }
  val ports = homes.map { ServerSocket(0, 1, InetAddress.getLoopbackAddress()) }.map { socket -> socket.use { it.localPort } }
  val genesis = Genesis.of(Committee.ofEqualStake(homes.map { it.publicKey() }))
  val nodes = listOf(NullableVoid(), PlainVoid()).mapIndexed { i, application ->
    Node.builder(homes[i]).genesis(genesis)
      .transport { MeshTransport.open(it, ports[i], "127.0.0.1:${ports[1 - i]}") }
      .application { application }.start()
  }
  println(nodes[0].engine().submitForReceipt(Transaction.ofUtf8("x")).await())
  nodes.forEach(Node::close)
  val end = nodes[0].ended().await()
  check(end == null)
}
