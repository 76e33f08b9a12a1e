package io.hotshot4j.examples.stake;

import io.hotshot4j.api.types.*;
import java.sql.*;

/** The decided state in SQLite. The table of blocks begins with those of the old chain. */
record Database(Connection sql) {
  static Database open(String file) throws SQLException {
    var it = new Database(DriverManager.getConnection("jdbc:sqlite:" + file + "?journal_mode=WAL"));
    it.run("CREATE TABLE IF NOT EXISTS accounts (key TEXT PRIMARY KEY, balance, nonce, reward)");
    it.run("CREATE TABLE IF NOT EXISTS stakes (seat INTEGER PRIMARY KEY, key UNIQUE, stake)");
    String columns = "number INTEGER PRIMARY KEY, hash, height, view, rewarded, pardoned";
    it.run("CREATE TABLE IF NOT EXISTS blocks (" + columns + ")");
    it.sql.setAutoCommit(false);
    return it;
  }

  Ledger load() throws SQLException {
    Ledger it = new Ledger();
    try (var query = sql.createStatement()) {
      for (var row = query.executeQuery("SELECT * FROM accounts"); row.next(); ) {
        it.add(PublicKey.parse(row.getString(1)), row.getLong(2), row.getLong(3), row.getLong(4));
      }
      for (var row = query.executeQuery("SELECT * FROM stakes ORDER BY seat"); row.next(); ) {
        it.stakes.put(PublicKey.parse(row.getString(2)), row.getLong(3));
      }
      var last = query.executeQuery("SELECT * FROM blocks ORDER BY number DESC LIMIT 1");
      if (last.next()) {
        it.number = last.getLong(1);
        it.hash = Hash.parse(last.getString(2));
        it.height = last.getLong(3);
        it.view = last.getLong(4);
        it.rewardedView = last.getLong(5);
        it.pardonedView = last.getLong(6);
      }
    }
    return it;
  }

  /** Writes a block, the stakes and the changed accounts. The caller commits. */
  void write(Ledger before, Ledger it) throws SQLException {
    for (var row : it.accounts.entrySet()) {
      var now = row.getValue();
      if (!now.equals(before.accounts.get(row.getKey()))) {
        String replace = "REPLACE INTO accounts VALUES (?, ?, ?, ?)";
        run(replace, row.getKey(), now.balance(), now.nonce(), now.reward());
      }
    }
    long seat = 0;
    for (var row : it.stakes.entrySet()) {
      run("REPLACE INTO stakes VALUES (?, ?, ?)", seat++, row.getKey(), row.getValue());
    }
    String insert = "INSERT INTO blocks VALUES (?, ?, ?, ?, ?, ?)";
    run(insert, it.number, it.hash, it.height, it.view, it.rewardedView, it.pardonedView);
  }

  /** Stands in for the old chain: each of its blocks pays a coin to every owner. */
  void writeOldChain(int blocks, Iterable<PublicKey> owners) throws SQLException {
    for (Ledger last = load(); last.number < blocks; last = load()) {
      Ledger next = last.withNextNumber();
      owners.forEach(owner -> next.add(owner, 1, 0, 0));
      write(last, next.seal(Payload.EMPTY));
    }
    sql.commit();
  }

  void run(String command, Object... values) throws SQLException {
    try (var statement = sql.prepareStatement(command)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i] instanceof Long ? values[i] : values[i].toString());
      }
      statement.execute();
    }
  }
}
