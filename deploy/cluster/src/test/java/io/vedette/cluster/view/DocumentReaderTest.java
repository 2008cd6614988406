package io.vedette.cluster.view;

import static io.vedette.cluster.view.Replies.array;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.status.ClusterDocument;
import io.vedette.protocol.status.UpgradeView;
import io.vedette.protocol.topology.FeatureLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DocumentReaderTest {
  @Test
  void readsHyphenatedFieldsAndSkipsThoseOfALaterRelease() {
    Reply upgrade =
        array(
            "feature-level", 5, "held", 1, "later", array(1), "missing-defaults", array("a-b", 7));
    assertThat(DocumentReader.read(array("upgrade", upgrade), ClusterDocument.class).upgrade())
        .isEqualTo(
            new UpgradeView(
                new FeatureLevel(5),
                new FeatureLevel(0),
                true,
                0,
                List.of(),
                Map.of("a-b", 7),
                false));
  }

  @Test
  void anAbsentFieldDiffersFromAnEmptyOne() {
    assertThat(DocumentReader.read(array(), ClusterDocument.class).misplacedKeys()).isEmpty();
    assertThat(
            DocumentReader.read(array("misplaced-keys", ""), ClusterDocument.class).misplacedKeys())
        .hasValue("");
  }

  @Test
  void aCodeOfALaterReleaseIsUnclassified() {
    Reply cause = array("code", "process-down", "subject", "node-1");
    Problem problem =
        DocumentReader.read(array("code", "later", "caused-by", cause), Problem.class);
    assertThat(problem.code()).isEqualTo(ProblemCode.UNCLASSIFIED);
    assertThat(problem.causedBy()).hasValue(new Problem.Key(ProblemCode.PROCESS_DOWN, "node-1"));
  }
}
