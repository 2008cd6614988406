package io.vedette.node.proxy.gather;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InfoMergeTest {
  private final InfoMerge merge = new InfoMerge();

  @BeforeEach
  void twoShards() {
    merge.add(
        "node-1",
        """
        # Server
        redis_version:7.2.4
        arch_bits:64
        run_id:aa

        # Memory
        used_memory:1024
        used_memory_human:1.00K
        mem_fragmentation_ratio:1.50
        used_memory_dataset_perc:10.00%
        used_cpu_sys:0.100000
        rdb_last_bgsave_status:ok

        # Commandstats
        cmdstat_get:calls=3,usec=30,usec_per_call=10.00,rejected_calls=0,failed_calls=0
        latency_percentiles_usec_get:p50=1.000,p99=9.500
        db0:keys=3,expires=1,avg_ttl=100
        """
            .replace("\n", "\r\n"));
    merge.add(
        "node-2",
        """
        # Server
        redis_version:7.2.4
        arch_bits:64
        run_id:bb

        # Memory
        used_memory:2048
        used_memory_human:2.00K
        mem_fragmentation_ratio:2.50
        used_memory_dataset_perc:20.00%
        used_cpu_sys:0.200000
        rdb_last_bgsave_status:err

        # Commandstats
        cmdstat_get:calls=1,usec=10,usec_per_call=10.00,rejected_calls=0,failed_calls=1
        cmdstat_set:calls=1,usec=1,usec_per_call=1.00,rejected_calls=0,failed_calls=0
        latency_percentiles_usec_get:p50=2.000,p99=3.000
        db0:keys=5,expires=3,avg_ttl=500
        db1:keys=1,expires=0,avg_ttl=0
        """
            .replace("\n", "\r\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Server | redis_version | 7.2.4",
        "Server | arch_bits | 64",
        "Server | run_id | aa",
        "Memory | used_memory | 3072",
        "Memory | used_memory_human | 3.00K",
        "Memory | mem_fragmentation_ratio | 2.00",
        "Memory | used_memory_dataset_perc | 15.00%",
        "Memory | used_cpu_sys | 0.300000",
        "Memory | rdb_last_bgsave_status | err",
        "Commandstats | cmdstat_get"
            + " | calls=4,usec=40,usec_per_call=10.00,rejected_calls=0,failed_calls=1",
        "Commandstats | cmdstat_set"
            + " | calls=1,usec=1,usec_per_call=1.00,rejected_calls=0,failed_calls=0",
        "Commandstats | latency_percentiles_usec_get | p50=2.000,p99=9.500",
        "Commandstats | db0 | keys=8,expires=4,avg_ttl=400",
        "Commandstats | db1 | keys=1,expires=0,avg_ttl=0",
      })
  void mergesTheInfoFieldsOfTwoShards(String section, String name, String value) {
    Map<String, Map<String, String>> sections = merge.sections();
    assertThat(sections.get(section)).containsEntry(name, value);
  }

  @ParameterizedTest
  @CsvSource({
    "used_memory, 60",
    "used_memory_rss, 40",
    "maxmemory, 40",
    "number_of_functions, 30",
    "client_recent_max_input_buffer, 30"
  })
  void processWideFieldsAreCountedOncePerNode(String name, String expected) {
    InfoMerge three = new InfoMerge();
    three.add("node-1", "# Any\r\n" + name + ":10\r\n");
    three.add("node-2", "# Any\r\n" + name + ":30\r\n");
    three.add("node-1", "# Any\r\n" + name + ":20\r\n");

    assertThat(three.sections().get("Any")).containsEntry(name, expected);
  }

  @Test
  void theLastSaveStaysUntilEveryMasterHasSaved() {
    InfoMerge saves = new InfoMerge();
    saves.add("a", "# Persistence\r\nrdb_last_save_time:300");
    saves.add("b", "# Persistence\r\nrdb_last_save_time:200\r\nrdb_last_database_save_time:100");
    assertThat(saves.sections().get("Persistence")).isEqualTo(Map.of("rdb_last_save_time", "100"));
  }
}
