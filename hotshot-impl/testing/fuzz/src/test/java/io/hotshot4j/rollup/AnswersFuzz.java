package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.fuzz.Laws;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/** A node's answers to a client's questions. Each input is tried as every kind. */
public final class AnswersFuzz {
  private static final Table<String, BigInteger> TABLE =
      Table.of("t", String.class, BigInteger.class);

  private AnswersFuzz() {}

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    for (Answers.Reader<?> reader :
        List.<Answers.Reader<?>>of(
            Answers::calls, Submission::applied, page -> Answers.rows(TABLE, page))) {
      try {
        Laws.require(
            !Answers.unproven(Json.parse("it", data), reader).isProven(),
            "a node's word counts as a proof");
      } catch (IOException e) {
        Laws.requireReason(e);
      }
    }
  }

  /** Inputs to begin with. */
  public static Map<String, byte[]> seeds() {
    String call =
        "{'id':'"
            + Hash.ZERO
            + "','height':'2','timestamp':'3','account':'0x01','sequence':'4','data':'0x05',"
            + "'status':'done','reason':null,'events':[{'type':'t','data':'0x'}]}";
    String all =
        "{'height':'2','oldest':'1','next':'2-0','result':'1','events':[],"
            + "'rows':[{'key':'k','value':'5'}],'calls':["
            + call
            + "]}";
    return Map.of("all", Bytes.ofUtf8(all.replace('\'', '"')).toByteArray());
  }
}
