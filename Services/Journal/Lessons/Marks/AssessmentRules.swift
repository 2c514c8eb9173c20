import Foundation
import Kernel
import Postgres

/// By what a school turns an average into the mark that it proposes (FM-1 to FM-7).
struct AssessmentRules: Sendable, Equatable {
    /// From how many hundredths of an average on it is a 5, a 4, a 3.
    var five = 450
    var four = 350
    var three = 250
    /// With fewer marks nobody is assessed.
    var fewestMarks = 3
    /// With more missed lessons in a hundred neither.
    var mostMissed = 50
    var retakes = Retakes.newer
    /// Whether a mark that has not come by its day counts as the lowest one (MK-4).
    var countsOwed = false
    /// On which scale behaviour stands (FM-9).
    var behaviour = Behaviour.pass
    /// After how many days a lesson closes by itself; nil for never.
    var lessonDays: Int?
    /// How many days before and after its end teachers set the marks of a period; nil for always.
    var resultsBefore: Int?
    var resultsAfter: Int?
    /// Whether there is a mark below 2.
    var givesOnes = false

    /// Which of several attempts counts; all of them stay visible (MK-6).
    enum Retakes: String, CaseIterable, Sendable {
        case newer, better, both, mean
    }

    static let notAssessed = "н/а"

    /// Whether a mark is one that the school gives; what was given before it thought otherwise stays.
    func gives(_ mark: String) -> Bool { givesOnes || MarkValue.plain(mark) != "1" }

    static func of(school: UUID, in transaction: borrowing Transaction) throws -> AssessmentRules {
        try transaction.record(
            """
            select five, four, three, fewest_marks, most_missed, retakes, counts_owed, behaviour, lesson_days, results_before, results_after,
                gives_ones
            from assessment_rule where school_id = \(school)
            """
        ) { row in
            try AssessmentRules(
                five: row["five"], four: row["four"], three: row["three"], fewestMarks: row["fewest_marks"], mostMissed: row["most_missed"],
                retakes: Retakes(rawValue: row["retakes"]) ?? .newer, countsOwed: row["counts_owed"],
                behaviour: Behaviour(rawValue: row["behaviour"]) ?? .pass, lessonDays: row["lesson_days"],
                resultsBefore: row["results_before"], resultsAfter: row["results_after"], givesOnes: row["gives_ones"])
        } ?? AssessmentRules()
    }

    func save(school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into assessment_rule (school_id, five, four, three, fewest_marks, most_missed, retakes, counts_owed, behaviour,
                lesson_days, results_before, results_after, gives_ones)
            values (\(school), \(five), \(four), \(three), \(fewestMarks), \(mostMissed), \(retakes.rawValue), \(countsOwed),
                \(behaviour.rawValue), \(lessonDays), \(resultsBefore), \(resultsAfter), \(givesOnes))
            on conflict (school_id) do update set five = excluded.five, four = excluded.four, three = excluded.three,
                fewest_marks = excluded.fewest_marks, most_missed = excluded.most_missed, retakes = excluded.retakes,
                counts_owed = excluded.counts_owed, behaviour = excluded.behaviour, lesson_days = excluded.lesson_days,
                results_before = excluded.results_before, results_after = excluded.results_after,
                gives_ones = excluded.gives_ones
            """)
    }
}
