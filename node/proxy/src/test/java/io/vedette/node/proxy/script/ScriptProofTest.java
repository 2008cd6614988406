package io.vedette.node.proxy.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.protocol.resp.RespArrayBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which scripts are proven to use only their declared keys, and how the proxy uses that. */
class ScriptProofTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "#!lua\nreturn server.pcall('SET', KEYS[1], redis.call('time')[1])",
        "local call, k = redis.call, KEYS[1] call('hset', k, unpack(ARGV))",
        "for i = 1, #KEYS do redis.call('mset', KEYS[i], 1, KEYS[i + 1], 2) end",
        "for _, k in ipairs(KEYS) do redis.call('del', k, unpack(KEYS, 2)) end",
        "local a, b = KEYS[1], KEYS[2] a, b = b, a redis.call('get', ARGV[1] and a or b)",
        "local function f() redis.call('get', KEYS[1]) end pcall(f) redis.sha1hex('')"
      })
  void usualFormsAreProven(String source) {
    assertThat(ScriptProof.holds(RespArrayBuilder.bytes(source))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "redis.call('get', KEYS[1] .. 'x')",
        "redis.call('get', KEYS[1] or 'x')",
        "redis.call(ARGV[1], KEYS[1])",
        "redis.call('rename', KEYS[1], 'x')",
        "redis.call('mset', KEYS[1], unpack(ARGV))",
        "redis.call('set', KEYS[1], redis.call('get', 'x'))",
        "redis.call('sort', KEYS[1], 'by', '*')",
        "redis.call('spublish', KEYS[1], 'x')",
        "redis.call('dbsize')",
        "KEYS[1] = 'x'",
        "table.insert(KEYS, 'x')",
        "local _, t = ipairs(KEYS)",
        "local KEYS = ARGV redis.call('get', KEYS[1])",
        "local function unpack() return 'x' end redis.call('get', unpack(KEYS))",
        "local k = KEYS[1] while 1 do redis.call('get', k) k = 'x' end",
        "local k, j = KEYS[1] j, k = unpack(ARGV) redis.call('get', k)",
        "local function f(k) redis.call('get', k) k = KEYS[1] end",
        "for k in pairs(KEYS) do redis.call('get', k) k = KEYS[1] end",
        "for _, k in pairs(KEYS) do k = 'x' redis.call('get', k) end",
        "local call = redis.call pcall(call, 'get', 'x')",
        "local r = redis",
        "redis[ARGV[1]]('get', 'x')",
        "_G.redis.call('get', 'x')",
        "loadstring(ARGV[1])()",
        "not Lua"
      })
  void scriptsThatMayUseOtherKeysAreUnproven(String source) {
    assertThat(ScriptProof.holds(RespArrayBuilder.bytes(source))).isFalse();
  }

  @Test
  void callsByDigestArePipelinedOnceAShardHasShownTheSource() {
    ProxyHarness proxy = new ProxyHarness();
    proxy.topology(ProxyHarness.topology(2, 1, 1));
    String digest = "e0e1f9fabfc9d4800c877a703b823ac0578ff8db";
    String call = "EVALSHA " + digest + " 1 bar";
    proxy.client().send("GET foo", call, "DEL foo", call, "INCR foo");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("SCRIPT SHOW " + digest);
    assertThat(proxy.link(1).received()).isEqualTo("GET foo");

    proxy.link(0).reply("$8|return 1");
    proxy.link(1).reply("$-1");
    assertThat(proxy.link(0).received()).isEqualTo(call + ", " + call);
    assertThat(proxy.link(1).received()).isEqualTo("DEL foo, INCR foo");
  }
}
