import Foundation
import Kernel
import Postgres

/// The queries that add up a pupil's marks by subject. Each gives these columns:
///
/// - `subject`;
/// - `weighted` and `sixths`: the numerator and denominator of the weighted average, in sixths of a tenth;
/// - `plain` and `attempts`: those of the unweighted one;
/// - `marks`: how many marks count in them, all attempts at one work being one;
/// - `firsts`: the number of first attempts that have a weight, «зач» and «незач» too.
///
/// Only marks that were given in lessons are summed. Owed marks and those of another school are few.
enum MarkSums {
    /// Returns the query for the pupil `asked.id` from `asked.starts` to `asked.ends`; a subject may have several rows.
    ///
    /// It takes the sums that ``SumMarks`` has kept within these days and that still hold, and counts all other days.
    ///
    /// - Parameters:
    ///   - pupils: everybody who will be asked about; most have no stale sums, which is found out once.
    ///   - subjects: nil for all.
    static func ofAsked(among pupils: [UUID], subjects: [String]?) -> SQL {
        let isAsked: SQL = subjects.map { "where subject = any(\($0))" } ?? ""
        return """
            with kept as materialized (
                select *, daterange(starts_on, ends_on, '[]') as days from mark_sum
                where person_id = asked.id and starts_on between asked.starts and asked.ends and ends_on <= asked.ends
                    and case when asked.id in (select person_id from stale_mark_sum where person_id = any(\(pupils)))
                        then not exists (
                            select from stale_mark_sum stale where stale.person_id = asked.id
                                and stale.starts_on <= mark_sum.ends_on and mark_sum.starts_on <= stale.ends_on)
                        else true end)
            select * from (
                select unnest(subjects) as subject, unnest(weighted) as weighted, unnest(sixths) as sixths,
                    unnest(plain) as plain, unnest(attempts) as attempts, unnest(marks) as marks,
                    unnest(firsts) as firsts
                from kept) sums \(isAsked)
            union all
            select anew.* from (
                select asked.id, lower(days) as starts, upper(days) - 1 as ends
                from unnest(datemultirange(daterange(asked.starts, asked.ends + 1))
                    - (select coalesce(range_agg(days), '{}') from kept)) as days
                where exists (
                    select from mark
                    where person_id = asked.id and lesson_day >= lower(days) and lesson_day < upper(days) offset 0)
                offset 0) span
            cross join lateral (\(ofSpan(subjects: subjects))) anew
            """
    }

    /// Returns the query that counts the marks of the pupil `span.id` from `span.starts` to `span.ends`.
    ///
    /// A column that it begins to read needs a trigger that writes `stale_mark_sum`.
    static func ofSpan(subjects: [String]?) -> SQL {
        let isAsked: SQL = subjects.map { "and lesson_subject = any(\($0))" } ?? ""
        let own: SQL = "person_id = span.id and lesson_day between span.starts and span.ends and not ended"
        let rule: SQL = "(select) one left join assessment_rule on assessment_rule.school_id = lesson.school_id"
        // Few lessons have a second attempt, and only those need the school's rule.
        return """
            select subject, coalesce(sum(number * sixths), 0)::integer as weighted,
                coalesce(sum(sixths) filter (where number is not null), 0)::integer as sixths,
                coalesce(sum(number) filter (where sixths > 0), 0)::integer as plain,
                count(number) filter (where sixths > 0)::integer as attempts,
                count(number) filter (where sixths > 0 and is_one)::integer as marks,
                count(*) filter (where is_first)::integer as firsts
            from (
                select lesson_subject collate "C" as subject,
                    case when mark.value in \(WorkMark.numbers) then mark.value::integer end as number,
                    case when mark.lesson_id in (select lesson_id from mark where \(own) and attempt > 1) then (
                        select case when \(WorkMark.isReplaced) then 0
                            else \(LessonWork.joinedTenths) * 6 / \(WorkMark.sharers) end from \(rule))
                    else \(LessonWork.joinedTenths) * 6 end::integer as sixths,
                    case when mark.attempt = 1 then true
                        else (select \(WorkMark.sharers) = 1 from \(rule)) end as is_one,
                    mark.attempt = 1 and \(LessonWork.joinedTenths) > 0 as is_first
                from (select * from mark where \(own) \(isAsked)) mark
                cross join lateral (
                    select school_id, weight, tenths from lesson
                    where id = mark.lesson_id and \(PupilEntries.counts(for: "span.id")) offset 0) lesson
                \(LessonWork.joined) offset 0) counted
            group by subject
            """
    }
}
