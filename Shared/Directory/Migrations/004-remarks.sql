-- Remarks are a topic of their own. Parents keep them; adults whom a family let in have them when it ticks them.
update directory_guardianship g set topics = array_append(g.topics, 'remarks')
from directory_rights r cross join jsonb_array_elements(r.children) c
where r.id = g.guardian_id and (c ->> 'childID')::uuid = g.child_id and coalesce(c ->> 'isLegal', c ->> 'isPrimary')::boolean
    and c -> 'furtherTopics' is null and 'diary' = any(g.topics);
