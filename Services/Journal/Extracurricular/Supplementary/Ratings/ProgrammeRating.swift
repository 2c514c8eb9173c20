import Foundation
import Kernel
import Postgres
import Web

/// A family's rating of a programme on four parameters, each from 0 to 100 % (SE-20).
struct ProgrammeRating: Sendable, Equatable {
    enum Parameter: String, CaseIterable, Sendable {
        case content, teacher, conditions, results

        /// The parameter's name in English, which is the key of its Russian translation.
        var text: String {
            switch self {
            case .content: "What was taught"
            case .teacher: "The teacher's work"
            case .conditions: "Rooms and equipment"
            case .results: "What the child has learnt"
            }
        }
    }

    /// How many families must rate a parameter before its mean is shown. With fewer, one rating could be inferred.
    static let fewest = 3

    /// The score of each rated parameter; unrated parameters are absent.
    let scores: [Parameter: Int]

    static func of(_ contract: UUID, in transaction: borrowing Transaction) throws -> ProgrammeRating? {
        try transaction.record(
            "select content, teacher, conditions, results from programme_rating where contract_id = \(contract)", as: ProgrammeRating.self)
    }

    func save(
        _ contract: StudyContract, programme: UUID, by guardian: UUID, at now: Date, in transaction: borrowing Transaction
    ) throws {
        try transaction.execute(
            """
            insert into programme_rating
                (contract_id, programme_id, person_id, content, teacher, conditions, results, rated_by, rated_at)
            values (\(contract.id), \(programme), \(contract.childID), \(scores[.content]), \(scores[.teacher]),
                \(scores[.conditions]), \(scores[.results]), \(guardian), \(now))
            on conflict (contract_id) do update set content = excluded.content, teacher = excluded.teacher,
                conditions = excluded.conditions, results = excluded.results, rated_by = excluded.rated_by, rated_at = excluded.rated_at
            """)
    }

    /// Returns a programme's mean rating over each child's latest one, and the number of those ratings.
    /// The mean has only the parameters that at least ``fewest`` families rated; nil when there is no such parameter.
    static func mean(of programme: UUID, in transaction: borrowing Transaction) throws -> (rating: ProgrammeRating, families: Int)? {
        let counted = try transaction.record(
            """
            select count(*) as families,
                case when count(content) >= \(fewest) then round(avg(content))::bigint end as content,
                case when count(teacher) >= \(fewest) then round(avg(teacher))::bigint end as teacher,
                case when count(conditions) >= \(fewest) then round(avg(conditions))::bigint end as conditions,
                case when count(results) >= \(fewest) then round(avg(results))::bigint end as results
            from (
                select distinct on (person_id) content, teacher, conditions, results from programme_rating
                where programme_id = \(programme) order by person_id, rated_at desc
            ) latest
            """
        ) { row in try (rating: ProgrammeRating(row: row), families: row["families", as: Int.self]) }
        guard let counted, !counted.rating.scores.isEmpty else { return nil }
        return counted
    }
}

extension ProgrammeRating: Record {
    init(row: DatabaseRow) throws {
        let scores: [Parameter: Int?] = try [
            .content: row["content", as: Int?.self], .teacher: row["teacher", as: Int?.self],
            .conditions: row["conditions", as: Int?.self], .results: row["results", as: Int?.self],
        ]
        self.init(scores: scores.compactMapValues(\.self))
    }
}

/// One parameter with its bar, for the partial `contracts/score`.
struct RatingScore: Encodable, Sendable, Equatable {
    let title: String
    /// The width of the score's bar: `80%`.
    let width: String
    /// The score as it is shown: `80 %`.
    let value: String

    static func all(_ scores: [ProgrammeRating.Parameter: Int], _ visit: Visit) -> [RatingScore] {
        ProgrammeRating.Parameter.allCases.compactMap { parameter in
            scores[parameter].map { RatingScore(title: visit.tr(parameter.text), width: "\($0)%", value: "\($0)\u{a0}%") }
        }
    }
}

/// What other families think of a programme, for the partial `contracts/mean`.
struct MeanRating: Encodable, Sendable, Equatable {
    let scores: [RatingScore]
    /// The number of ratings as text.
    let families: String

    /// Returns the programme's mean rating; nil while too few families have rated it.
    static func of(_ programme: UUID, _ visit: Visit, in transaction: borrowing Transaction) throws -> MeanRating? {
        try ProgrammeRating.mean(of: programme, in: transaction).map { mean in
            MeanRating(
                scores: RatingScore.all(mean.rating.scores, visit), families: visit.trn(mean.families, "%d rating", "%d ratings"))
        }
    }
}
