package io.hotshot4j.runtime.internal.event;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import jdk.jfr.Category;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;

/** The JFR event of a member's vote. */
@Name("io.hotshot4j.Vote")
@Label("Vote Seen")
@Category("HotShot")
@StackTrace(false)
final class VoteJfrEvent extends Event {
  @Label("Node")
  String node = "";

  @Label("Member")
  String member = "";

  @Label("View")
  long view;

  static void record(String node, PublicKey member, View view) {
    VoteJfrEvent event = new VoteJfrEvent();
    if (event.isEnabled()) {
      event.node = node;
      event.member = member.toString();
      event.view = view.value();
      event.commit();
    }
  }
}
