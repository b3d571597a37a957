-- GCRA (generic cell rate algorithm): each bucket is one number, the time at which it will be full again. A request
-- may have several buckets. It is allowed only if every bucket allows it, and only then is it counted in all of them.
-- A request takes a number of tokens; if that is more than a bucket holds, the request is allowed when the bucket is full.
-- One call decides several requests, one after the other. KEYS: the buckets of all requests. ARGV, for each request:
-- the number of its buckets, its tokens, and for each bucket the interval between two tokens in microseconds and the burst.
-- Returns for each request: allowed (0 or 1), the number of the deciding bucket (from 1), its remaining requests, the
-- microseconds until a retry can succeed, and the microseconds until the bucket is full.
local time = redis.call('TIME')
local now = time[1] * 1000000 + time[2]

-- Each bucket is read and written once, however many requests of the call have it.
local stored, counted = {}, {}
for i, value in ipairs(redis.call('MGET', unpack(KEYS))) do
  stored[KEYS[i]] = value and tonumber(value)
end

local function decide(first_key, count, tokens, first_arg)
  local next_full_at, until_full = {}, {}
  local tightest, least_left, longest = 1, nil, 0
  for i = 1, count do
    local interval = tonumber(ARGV[first_arg + 2 * i - 2])
    local max_tokens = tonumber(ARGV[first_arg + 2 * i - 1])
    local burst = interval * max_tokens
    local full_at = stored[KEYS[first_key + i - 1]] or now
    -- After the clock was set back, a caller is locked out for the time of one whole burst at most.
    full_at = math.max(now, math.min(full_at, now + burst))
    until_full[i] = full_at - now
    next_full_at[i] = full_at + interval * math.min(tokens, max_tokens)
    local wait = next_full_at[i] - burst - now
    if wait > longest then
      tightest, longest = i, wait
    end
    local left = math.floor(-wait / interval)
    if longest == 0 and (least_left == nil or left < least_left) then
      tightest, least_left = i, left
    end
  end
  if longest > 0 then
    return 0, tightest, 0, longest, until_full[tightest]
  end
  for i = 1, count do
    local bucket = KEYS[first_key + i - 1]
    stored[bucket], counted[bucket] = next_full_at[i], true
  end
  return 1, tightest, least_left, 0, next_full_at[tightest] - now
end

local answers = {}
local key, arg = 1, 1
while key <= #KEYS do
  local count = tonumber(ARGV[arg])
  local allowed, which, left, wait, full = decide(key, count, tonumber(ARGV[arg + 1]), arg + 2)
  local at = #answers
  answers[at + 1], answers[at + 2], answers[at + 3], answers[at + 4], answers[at + 5] = allowed, which, left, wait, full
  key, arg = key + count, arg + 2 + 2 * count
end
for bucket in pairs(counted) do
  local lifetime_ms = math.ceil((stored[bucket] - now) / 1000)
  redis.call('SET', bucket, string.format('%.0f', stored[bucket]), 'PX', lifetime_ms)
end
return answers
