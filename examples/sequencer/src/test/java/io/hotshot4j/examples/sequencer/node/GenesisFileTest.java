package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GenesisFileTest {
  private static final String KEY = SampleChain.GENESIS.committee().member(0).key().toString();

  @TempDir Path directory;

  @Test
  void readsWhatItWrites() {
    Genesis genesis =
        SampleChain.GENESIS
            .withChainId(7)
            .withMaxTransactions(9)
            .withMaxBlockBytes(2048)
            .withAvailability(Availability.committee(3))
            .withApplication(Bytes.ofHex("0102"))
            .withInitialState(SampleChain.GENESIS.hash());
    assertEquals(genesis, GenesisFile.parse(GenesisFile.format(genesis)));
    assertEquals(genesis.hash(), GenesisFile.parse(GenesisFile.format(genesis)).hash());
  }

  @Test
  void onlyMembersAreRequired() {
    Genesis genesis = GenesisFile.parse("{\"members\":[{\"key\":\"" + KEY + "\",\"stake\":3}]}");
    Member member = new Member(new PublicKey(Bytes.ofHex(KEY)), 3);
    assertEquals(Genesis.of(Committee.of(List.of(member))).withProtocolVersion(1), genesis);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "nonsense | line 1, column 1 is not JSON: Unrecognized token 'nonsense'",
        "[] | object",
        "{} | members",
        "{'members':[]} | members",
        "{'members':[{'key':'zz'}]} | member 0",
        "{'members':[{'stake':1}]} | member 0",
        "{'members':[{'key':'ab'},{'key':'abab'}]} | member 1, key 'abab' (4 digits)",
        "{'members':[{'key':'ab','stake':0}]} | stake",
        "{'members':[{'key':'ab','stake':'1'}]} | member 0, 'stake' is",
        "{'members':[{'key':'ab'},{'key':'ab'}]} | twice",
        "{'members':[{'key':'ab','name':1}]} | name",
        "{'members':[{'key':'ab'}],'chainid':1} | chainid",
        "{'members':[{'key':'ab'}],'chainId':-1} | chainId",
        "{'members':[{'key':'ab'}],'maxTransactions':0} | max transactions",
        "{'members':[{'key':'ab'}],'maxBlockBytes':5} | max block bytes",
        "{'members':[{'key':'ab'}],'daCommittee':0} | 'daCommittee' is 0, not 1 to 1",
        "{'members':[{'key':'ab'}],'daCommittee':2} | 'daCommittee' is 2, not 1 to 1",
        "{'members':[{'key':'ab'}],'daCommittee':'all'} | daCommittee",
        "{'members':[{'key':'ab'}],'initialState':'0x12'} | 'initialState' is '0x12', not 0x and"
            + " 64",
        "{'members':[{'key':'ab'}],'initialState':''} | 'initialState' is '', not 0x and 64",
        "{'members':[{'key':'ab'}],'initialState':0} | 'initialState' is 0, not a quoted string",
        "{'members':[{'key':'ab'}],'application':'0x123'} | 'application' is '0x123', not pairs",
        "{'members':[{'key':'ab'}],'hash':'0x12'} | hash",
        "{'members':[{'key':'ab'}],'members':[]} | JSON",
      })
  void whatIsWrongIsNamedWithTheFile(String text, String named) throws Exception {
    // S-30.
    Path file = Files.writeString(directory.resolve("genesis.json"), written(text));
    ProgramException e = assertThrows(ProgramException.class, () -> GenesisFile.read(file));
    assertTrue(e.toString().contains(named), e.toString());
    assertTrue(e.toString().contains(file.toString()), e.toString());
  }

  /** With quotes for apostrophes, and a member's key for {@code ab}. */
  private static String written(String text) {
    return text.replace("'ab'", "'" + KEY + "'").replace('\'', '"');
  }

  /** As editors of Windows save it. */
  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkDoesNoHarm(String charset) throws Exception {
    String text = GenesisFile.format(SampleChain.GENESIS).replace("\n", "\r\n");
    Path file = directory.resolve("genesis.json");
    Files.write(file, (TextFileDecoder.MARK + text).getBytes(Charset.forName(charset)));
    assertEquals(SampleChain.GENESIS, GenesisFile.read(file));
  }

  /** As tables and other programs give them. */
  @Test
  void capitalsAndSpacesAroundValuesDoNoHarm() {
    String text = GenesisFile.format(SampleChain.GENESIS);
    String hash = SampleChain.GENESIS.hash().toString();
    String changed =
        text.replace(KEY, " 0X" + KEY.toUpperCase(Locale.ROOT) + " ")
            .replace(hash, hash.toUpperCase(Locale.ROOT) + "\u2003");
    assertNotEquals(text, changed);
    assertEquals(SampleChain.GENESIS, GenesisFile.parse(changed));
  }

  @Test
  void aFaultIsToldWithItsLine() {
    String text = GenesisFile.format(SampleChain.GENESIS).replace("],", "]");
    String message =
        assertThrows(IllegalArgumentException.class, () -> GenesisFile.parse(text)).getMessage();
    assertTrue(
        String.valueOf(message).matches("line [0-9]+, column [0-9]+ is not JSON: .*'\"'.*"),
        message);
  }

  @Test
  void aMissingFileIsNamed() {
    Path file = directory.resolve("none.json");
    ProgramException e = assertThrows(ProgramException.class, () -> GenesisFile.read(file));
    assertTrue(e.toString().contains(file.toString()), e.toString());
  }
}
