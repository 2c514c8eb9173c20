import Foundation
import Postgres

/// The names that people had before. A trigger on `person` notes them, and drops them at an erasure.
enum FormerNames {
    /// A subquery of one row: `surname`, `given_name` and `patronymic` that a person had at a moment.
    static func name(of person: SQL, at moment: SQL) -> SQL {
        """
        (select surname, given_name, patronymic from (
            select f.surname, f.given_name, f.patronymic, f.changed_at from former_name f
            where f.person_id = \(person) and f.changed_at > \(moment)
            union all
            select x.surname, x.given_name, x.patronymic, 'infinity' from person x where x.id = \(person)
        ) known order by changed_at limit 1)
        """
    }

    /// A condition: the person is called differently than at that moment.
    static func isRenamed(_ person: SQL, since moment: SQL) -> SQL {
        """
        exists (select from \(name(of: person, at: moment)) was join person y on y.id = \(person)
            where (was.surname, was.given_name, was.patronymic)
                is distinct from (y.surname, y.given_name, y.patronymic))
        """
    }

    /// An array of the former full names of the person `p` that these schools knew, the oldest first.
    ///
    /// A name that only lacked its patronymic, or differed in «ё» or capitals, is no former one.
    static func listed(at schools: [UUID]) -> SQL {
        """
        array(select concat_ws(' ', f.surname, f.given_name, f.patronymic) from former_name f
            where f.person_id = p.id and f.school_ids && \(schools)::uuid[]
                and not starts_with(p.search_name || ' ', f.search_name || ' ')
            group by 1 order by min(f.changed_at))
        """
    }

    /// A condition: the present name of the person `p`, or one that these schools knew, has all the words of a text.
    static func isCalled(_ text: String, at schools: [UUID]) -> SQL {
        let patterns: [String] = FindPeople.words(of: text).map { "%\(FindPeople.literal($0))%" }
        return """
            (p.search_name like all (\(patterns)::text[]) or exists (
                select from former_name f
                where f.person_id = p.id and f.school_ids && \(schools)::uuid[]
                    and f.search_name like all (\(patterns)::text[]) offset 0))
            """
    }
}
