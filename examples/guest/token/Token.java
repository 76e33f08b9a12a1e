import io.hotshot4j.l1.L1Message;
import io.hotshot4j.server.RollupProgram;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Events;
import io.hotshot4j.state.typed.Positive;
import io.hotshot4j.state.typed.Query;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.state.typed.TypedMachine;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A test token with 18 decimals, without fees or withdrawals. Each deposited ether mints one. */
public record Token(int machineVersion) implements TypedMachine<Token.Call, Token.Remaining> {
  static final Table<Account, BigInteger> BALANCES =
      Table.of("balances", Account.class, BigInteger.class);
  static final Table<Pair, Allowance> ALLOWANCES =
      Table.of("allowances", Pair.class, Allowance.class);

  record Pair(Account owner, Account spender) {}

  record Allowance(BigInteger amount) {}

  sealed interface Call {
    Account to();

    BigInteger amount();
  }

  record Transfer(Account to, @Positive BigInteger amount) implements Call {}

  record Approve(Account to, BigInteger amount) implements Call {}

  record TransferFrom(Account owner, Account to, @Positive BigInteger amount) implements Call {}

  record Remaining(BigInteger balance) {}

  record Moved(Account owner, Account to, BigInteger amount) {}

  record Grant(Account spender, BigInteger amount) {}

  record GrantsOf(Account owner) implements Query<List<Grant>> {
    @Override
    public List<Grant> answer(StateView state) {
      var rows = ALLOWANCES.scan(state, owner).limit(100);
      return rows.map(it -> new Grant(it.getKey().spender, it.getValue().amount)).toList();
    }
  }

  @Override
  public Class<Call> callType() {
    return Call.class;
  }

  @Override
  public Optional<Class<? extends Remaining>> resultType(int version) {
    return Optional.of(Remaining.class);
  }

  @Override
  public void onL1Message(Store state, L1Message deposit, BlockInfo block) {
    BigInteger wei = BigInteger.valueOf(deposit.gwei()).multiply(BigInteger.TEN.pow(9));
    add(state, Account.recipientOf(state, deposit), wei);
  }

  @Override
  public Outcome<Remaining> execute(Store state, Call call, Account caller, BlockInfo block) {
    Account owner = call instanceof TransferFrom from ? from.owner : caller;
    BigInteger amount = call.amount();
    switch (call) {
      case Approve(var to, _) -> ALLOWANCES.put(state, new Pair(owner, to), new Allowance(amount));
      case Transfer(var to, _) -> move(state, owner, to, amount);
      case TransferFrom(_, var to, _) -> {
        if (!spend(state, new Pair(owner, caller), amount)) {
          return Outcome.never("no allowance for this amount");
        }
        move(state, owner, to, amount);
      }
    }
    return Outcome.done(new Remaining(BALANCES.get(state, owner).orElse(BigInteger.ZERO)));
  }

  private static boolean spend(Store state, Pair pair, BigInteger amount) {
    var enough = ALLOWANCES.get(state, pair).filter(it -> it.amount.compareTo(amount) >= 0);
    enough.ifPresent(it -> ALLOWANCES.put(state, pair, new Allowance(it.amount.subtract(amount))));
    return enough.isPresent();
  }

  private static void move(Store state, Account from, Account to, BigInteger amount) {
    add(state, from, amount.negate()); // Storing a negative balance throws.
    add(state, to, amount);
    Events.emit(state, new Moved(from, to, amount));
  }

  private static void add(Store state, Account account, BigInteger amount) {
    BALANCES.put(state, account, BALANCES.get(state, account).orElse(BigInteger.ZERO).add(amount));
  }

  public static void main(String[] args) {
    RollupProgram.of(new Token(1))
        .expose(BALANCES, ALLOWANCES)
        .query(GrantsOf.class)
        .event(Moved.class)
        .withoutExit()
        .page(Path.of("page"))
        .run(args);
  }
}
