import Foundation
import Kernel
import Postgres
import Web

/// How content a family was with a programme, by four parameters, each from 0 to 100 % (SE-20).
struct ProgrammeRating: Sendable, Equatable {
    enum Parameter: String, CaseIterable, Sendable {
        case content, teacher, conditions, results

        /// English; the catalogue has the Russian.
        var text: String {
            switch self {
            case .content: "What was taught"
            case .teacher: "The teacher's work"
            case .conditions: "Rooms and equipment"
            case .results: "What the child has learnt"
            }
        }
    }

    /// How many families must rate a programme before its mean is shown. With fewer, one rating could be inferred.
    static let fewest = 3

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
            values (\(contract.id), \(programme), \(contract.childID), \(scores[.content] ?? 0), \(scores[.teacher] ?? 0),
                \(scores[.conditions] ?? 0), \(scores[.results] ?? 0), \(guardian), \(now))
            on conflict (contract_id) do update set content = excluded.content, teacher = excluded.teacher,
                conditions = excluded.conditions, results = excluded.results, rated_by = excluded.rated_by, rated_at = excluded.rated_at
            """)
    }

    /// What other families read of a programme: the mean of what each child's family has said last, and how many did; nil while fewer
    /// than ``fewest`` have.
    static func mean(of programme: UUID, in transaction: borrowing Transaction) throws -> (rating: ProgrammeRating, families: Int)? {
        let counted = try transaction.record(
            """
            select count(*) as families, coalesce(round(avg(content)), 0)::bigint as content,
                coalesce(round(avg(teacher)), 0)::bigint as teacher, coalesce(round(avg(conditions)), 0)::bigint as conditions,
                coalesce(round(avg(results)), 0)::bigint as results
            from (
                select distinct on (person_id) content, teacher, conditions, results from programme_rating
                where programme_id = \(programme) order by person_id, rated_at desc
            ) latest
            """
        ) { row in try (rating: ProgrammeRating(row: row), families: row["families", as: Int.self]) }
        guard let counted, counted.families >= fewest else { return nil }
        return counted
    }
}

extension ProgrammeRating: Record {
    init(row: DatabaseRow) throws {
        try self.init(scores: [
            .content: row["content"], .teacher: row["teacher"], .conditions: row["conditions"], .results: row["results"],
        ])
    }
}

/// One parameter with its bar, for the partial `contracts/score`.
struct RatingScore: Encodable, Sendable, Equatable {
    let title: String
    /// `80%`, for the bar.
    let width: String
    /// The score as it is shown: `80 %`.
    let value: String

    static func all(_ scores: [ProgrammeRating.Parameter: Int], _ visit: Visit) -> [RatingScore] {
        ProgrammeRating.Parameter.allCases.map { parameter in
            let score = scores[parameter] ?? 0
            return RatingScore(title: visit.tr(parameter.text), width: "\(score)%", value: "\(score)\u{a0}%")
        }
    }
}

/// What other families think of a programme, for the partial `contracts/mean`.
struct MeanRating: Encodable, Sendable, Equatable {
    let scores: [RatingScore]
    /// How many have rated it.
    let families: String

    /// Nil while too few have.
    static func of(_ programme: UUID, _ visit: Visit, in transaction: borrowing Transaction) throws -> MeanRating? {
        try ProgrammeRating.mean(of: programme, in: transaction).map { mean in
            MeanRating(
                scores: RatingScore.all(mean.rating.scores, visit), families: visit.trn(mean.families, "%d rating", "%d ratings"))
        }
    }
}
