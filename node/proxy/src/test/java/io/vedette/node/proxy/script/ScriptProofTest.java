package io.vedette.node.proxy.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.script.ScriptAccess;
import io.vedette.store.script.ScriptProof;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
        "local function get(k) return redis.call('get', k) end return get(KEYS[1]), get(KEYS[2])",
        "local function key(i) return KEYS[i] end redis.call('del', key(1), key(2))",
        "local function del(...) redis.call('del', ...) end del(unpack(KEYS))",
        "local t = {} for i = 2, #KEYS do table.insert(t, KEYS[i]) end redis.call('del', unpack(t))",
        "local q = {key = KEYS[1], n = 1} function q:add() redis.call('incrby', self.key, self.n) end q:add()",
        "local k if ARGV[1] then k = table.remove(KEYS) end pcall(redis.call, 'get', k)",
        "local a, b = unpack(KEYS) redis.call(ARGV[1] and 'lpush' or 'rpush', b, 1)",
        "redis.call('zunionstore', KEYS[1], 2, KEYS[2], KEYS[3], 'weights', 1, 2)",
        "redis.call('zunion', #KEYS, unpack(KEYS)) redis.call('xinfo', 'groups', KEYS[1])",
        "local a, b = KEYS[1], KEYS[2] a, b = b, a redis.call('get', ARGV[1] and a or b)",
        "local function f() redis.call('get', KEYS[1]) end pcall(f) redis.sha1hex('')"
      })
  void usualFormsAreProven(String source) {
    assertThat(accessOf(source, "0")).isEqualTo(ScriptAccess.DECLARED_KEYS);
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
        "redis.call('dbsize')",
        "KEYS[1] = 'x' redis.call('get', KEYS[1])",
        "table.insert(KEYS, 'x') redis.call('get', KEYS[1])",
        "local _, t = ipairs(KEYS) t[1] = 'x' redis.call('get', KEYS[1])",
        "local KEYS = ARGV redis.call('get', KEYS[1])",
        "local function unpack() return 'x' end redis.call('get', unpack(KEYS))",
        "local k = KEYS[1] while 1 do redis.call('get', k) k = 'x' end",
        "local k, j = KEYS[1] j, k = unpack(ARGV) redis.call('get', k)",
        "local function f(k) redis.call('get', k) k = KEYS[1] end f('x')",
        "for k in pairs(KEYS) do redis.call('get', k) k = KEYS[1] end",
        "for _, k in pairs(KEYS) do k = 'x' redis.call('get', k) end",
        "local call = redis.call pcall(call, 'get', 'x')",
        "local r = redis r.call('get', 'x')",
        "redis[ARGV[1]]('get', 'x')",
        "_G.redis.call('get', 'x')",
        "loadstring(ARGV[1])()",
        "local t = KEYS t[1] = 'x' redis.call('get', KEYS[1])",
        "local function f(t) t[1] = 'x' end pcall(f, KEYS) redis.call('get', KEYS[1])",
        "local function f(...) arg[1][1] = 'x' end f(KEYS) redis.call('get', KEYS[1])",
        "local _, t = pcall(error, {KEYS}) t[1][1] = 'x' redis.call('get', KEYS[1])",
        "select(1, KEYS)[1] = 'x' redis.call('get', KEYS[1])",
        "next({[KEYS] = 1})[1] = 'x' redis.call('get', KEYS[1])",
        "local r = redis.call('time') r.k = KEYS r.k[1] = 'x' redis.call('get', KEYS[1])",
        "ARGV[1] = KEYS ARGV[1][1] = 'x' redis.call('get', KEYS[1])",
        "assert(function() return KEYS end)()[1] = 'x' redis.call('get', KEYS[1])",
        "table['in' .. 'sert'](KEYS, 1, 'x') redis.call('get', KEYS[1])",
        "for _ in table.insert, KEYS, 'x' do end redis.call('get', KEYS[1])",
        "setmetatable(KEYS, {__index = ARGV}) redis.call('get', KEYS[1])",
        "local t = {k = KEYS[1]} t[ARGV[1]] = 'x' redis.call('get', t.k)",
        "local t = {KEYS[1], k = 'x'} redis.call('get', t[ARGV[1]])",
        "local function f() return KEYS[1], 'x' end redis.call('del', f())",
        "local function f(k) redis.call('get', k) end f(KEYS[1]) ARGV[1]:gsub('.+', f)",
        "for k in function(_, c) redis.call('get', c) return 'x' end, nil, KEYS[1] do end",
        "local _, k = pcall(function() return KEYS[1 + nil] end) redis.call('get', k)",
        "redis.call('get', tostring(KEYS[9]))",
        "redis.call('zunion', 2, KEYS[1], 'x')",
        "redis.call('zunion', ARGV[1], KEYS[1], 'x')",
        "redis.call('memory', 'usage', 'x')",
        "redis.call('georadius', KEYS[1], 0, 0, 1, 'm', 'store', 'x')",
        "redis.call('select', 1)",
        "table.foreach({get = 'x'}, redis.call)",
        "for _, f in pairs(redis) do pcall(f, 'get', 'x') end",
        "not Lua"
      })
  void scriptsThatMayUseOtherKeysAreUnproven(String source) {
    assertThat(accessOf(source, "0")).isEqualTo(ScriptAccess.ANY);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "redis.call('spublish', KEYS[1], 'x') | 1 k | DECLARED_KEYS_AND_CHANNELS",
        "redis.call(ARGV[2], KEYS[1], ARGV[1]) | 1 k x PUBLISH | DECLARED_KEYS_AND_CHANNELS",
        "redis.call(ARGV[2], KEYS[1], ARGV[1]) | 2 k k x set | DECLARED_KEYS",
        "redis.call(ARGV[2], KEYS[1], ARGV[1]) | 1 k set rename | ANY",
        "redis.call(ARGV[2], KEYS[1], ARGV[1]) | -1 set set | ANY",
        "redis.call(ARGV[2147483647], KEYS[1]) | 1 k get | ANY",
        "table.remove(ARGV, 1) redis.call(ARGV[1], KEYS[1]) | 1 k get keys | ANY",
        "table.sort(ARGV) redis.call(ARGV[1], KEYS[1]) | 1 k type keys | ANY",
        "ARGV[1] = 'keys' redis.call(ARGV[1], KEYS[1]) | 1 k get | ANY"
      })
  void theCallDecidesACommandThatItNames(String source, String arguments, ScriptAccess expected) {
    assertThat(accessOf(source, arguments)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "add('f', function(k) get(k[1]) end) add('g', function() redis.call('dbsize') end)",
        "add{function_name = 'f', callback = function(k) get(k[1]) end, flags = {'no-writes'}}",
        "local function make(c) return function(k) redis.call(c, k[1]) end end add('f', make('incr'))",
        "local m, n = {}, 0 function m.f(k) n = n + 1 get(k[math.min(n, 2)]) end add('f', m.f)"
      })
  void usualFunctionsAreProven(String library) {
    assertThat(accessOfFunction(library)).isEqualTo(ScriptAccess.DECLARED_KEYS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "add('f', function(k, a) get(a[1]) end)",
        "local last add('f', function(k) last = last or k get(last[1]) end)",
        "local t = {} add('g', function(k) table.insert(t, k[1]) end) add('f', function() get(t[1]) end)",
        "local g add('f', function(k) g = g or function() get(k[1]) end g() end)",
        "local function make(s) return function(k) s = s or k[1] get(s) end end add('f', make())",
        "local function new() return {} end local t = new() add('f', function(k) t[#t + 1] = k[1] get(t[1]) end)",
        "local g = get add('f', function(k) g(k[1]) end) add('g', function() g = function() redis.call('dbsize') end end)",
        "if false then add('f', function() end) end add('' .. 'f', function() get('x') end)",
        "add{function_name = 'f', callback = function() end, CALLBACK = function() get('x') end}",
        "local function f(k) get(k[1]) end add('g', f) add('f', function(_, a) f(a) end)"
      })
  void functionsThatMayUseOtherOrEarlierKeysAreUnproven(String library) {
    assertThat(accessOfFunction(library)).isEqualTo(ScriptAccess.ANY);
  }

  @Test
  void anAnalysisThatNeedsTooManyPassesGivesUp() {
    String chain =
        IntStream.range(0, 2000)
            .mapToObj(i -> " t.k" + i + " = t.k" + (i + 1))
            .collect(Collectors.joining());
    assertThat(accessOf("local t = {k2000 = KEYS[1]}" + chain, "0")).isEqualTo(ScriptAccess.ANY);
  }

  @Test
  void aLongScriptIsProven() {
    assertThat(accessOf("redis.call('hset', KEYS[1], ARGV[1], ARGV[2]) ".repeat(1400), "0"))
        .isEqualTo(ScriptAccess.DECLARED_KEYS);
  }

  private static ScriptAccess accessOf(String source, String arguments) {
    CommandBatch call =
        CommandBatch.wrap(CommandText.of(("EVALSHA digest " + arguments).split(" ")));
    return ScriptProof.ofScript(RespArrayBuilder.bytes(source)).accessOf(call, 0);
  }

  private static ScriptAccess accessOfFunction(String library) {
    String head =
        "#!lua name=test\nlocal add = redis.register_function local function get(k) redis.call('get', k) end ";
    return ScriptProof.ofLibrary(RespArrayBuilder.bytes(head + library)).apply("f");
  }

  @Test
  void aScriptThatPublishesWaitsForEarlierWritesButDelaysNoOtherShard() {
    ProxyHarness proxy = new ProxyHarness();
    proxy.topology(ProxyHarness.topology(2, 1, 1));
    String call = "EVAL redis.call(ARGV[1],KEYS[1],1) 1 bar publish";
    proxy.client().send("DEL foo", call, "GET foo");
    proxy.accept();
    assertThat(proxy.link(1).received()).endsWith("GET foo");
    assertThat(proxy.links).hasSize(1);

    proxy.link(1).reply(":1");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo(call);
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
