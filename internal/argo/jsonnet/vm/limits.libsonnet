// These functions of go-jsonnet can return far more than they are given, and cannot be stopped once they run. Each is
// refused before that. The functions of std that are written in Jsonnet call them through self, so they are covered.
function(plain)
  local items = plain.native('kubectl-apl/items');
  local characters = plain.native('kubectl-apl/characters');
  local length(x) = if plain.isString(x) || plain.isArray(x) then plain.length(x) else 0;
  // Unlike the other encoders, toString can be stopped, and it notices a value that contains itself.
  local encodable(value, indent) = characters(length(plain.toString([value])) * (1 + length(indent)) / 8);

  // The guard bounds the operators that compare, but not the functions. So these first compare with an operator.
  local searchable(arr, x) =
    !(plain.isArray(arr) && (plain.isArray(x) || plain.isObject(x))) ||
    plain.isBoolean(plain.foldl(function(found, item) found || item == x, arr, false));
  local shallow(key) = !plain.isArray(key) || plain.foldl(function(_, item) shallow(item), key, true);
  local checked(keyF) = function(x) local key = keyF(x); assert shallow(key); key;
  local id(x) = x;
  local extreme(find, arr, keyF, onEmpty) =
    if plain.isFunction(onEmpty) then find(arr, checked(keyF)) else find(arr, checked(keyF), onEmpty);

  plain {
    equals(x, y):: x == y,
    member(arr, x)::
      assert searchable(arr, x);
      plain.member(arr, x),
    contains(arr, elem)::
      assert searchable(arr, elem);
      plain.contains(arr, elem),
    remove(arr, elem)::
      assert searchable(arr, elem);
      plain.remove(arr, elem),
    sort(arr, keyF=id):: plain.sort(arr, checked(keyF)),
    minArray(arr, keyF=id, onEmpty=id):: extreme(plain.minArray, arr, keyF, onEmpty),
    maxArray(arr, keyF=id, onEmpty=id):: extreme(plain.maxArray, arr, keyF, onEmpty),
    range(from, to)::
      assert items(to - from);
      plain.range(from, to),
    makeArray(sz, func)::
      assert items(sz);
      plain.makeArray(sz, func),
    join(sep, arr)::
      local size = length(sep) * length(arr) + plain.foldl(function(sum, x) sum + length(x), arr, 0);
      assert if plain.isArray(sep) then items(size) else characters(size);
      plain.join(sep, arr),
    strReplace(str, from, to)::
      assert from == '' || length(to) <= length(from) || characters((length(plain.splitLimit(str, from, -1)) - 1) * length(to));
      plain.strReplace(str, from, to),
    parseYaml(str)::
      assert plain.native('kubectl-apl/yaml')(str);
      plain.parseYaml(str),
    manifestJsonEx(value, indent, newline='\n', key_val_sep=': ')::
      assert encodable(value, indent + newline + key_val_sep);
      plain.manifestJsonEx(value, indent, newline, key_val_sep),
    manifestTomlEx(value, indent)::
      assert encodable(value, indent);
      plain.manifestTomlEx(value, indent),
    manifestYamlDoc(value, indent_array_in_object=false, quote_keys=true)::
      assert encodable(value, '');
      plain.manifestYamlDoc(value, indent_array_in_object, quote_keys),
  }
