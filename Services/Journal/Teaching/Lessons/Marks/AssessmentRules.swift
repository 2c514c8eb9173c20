import Foundation
import Kernel
import Postgres

/// A school's rules for turning a pupil's average into a proposed final mark (FM-1 to FM-7).
package struct AssessmentRules: Sendable, Equatable {
    /// The lowest average, in hundredths, that gives a 5; `four` and `three` are the thresholds for a 4 and a 3.
    var five = 450
    var four = 350
    var three = 250
    /// The minimum number of marks that a pupil needs to be assessed.
    var fewestMarks = 3
    /// The maximum percentage of missed lessons with which a pupil is still assessed.
    var mostMissed = 50
    var retakes = Retakes.newer
    /// Whether an owed mark that is overdue counts as the lowest mark (MK-4).
    var countsOwed = false
    /// The scale on which behaviour is graded (FM-9).
    var behaviour = Behaviour.pass
    /// After how many days a lesson closes by itself; nil for never.
    var lessonDays: Int?
    /// How many days before a period's end teachers may begin to set its final marks; nil for no limit.
    /// `resultsAfter` is the limit after the end.
    var resultsBefore: Int?
    var resultsAfter: Int?
    /// Whether there is a mark below 2.
    package var givesOnes = false
    /// Above how many weekly hours of extracurricular courses a pupil is overloaded (AF-4).
    var extracurricularHours: Int = 10

    /// Which of several attempts counts; all of them stay visible (MK-6).
    enum Retakes: String, CaseIterable, Sendable {
        case newer, better, both, mean
    }

    static let notAssessed = "н/а"
    static let pass: String = "зач"
    static let fail: String = "незач"

    /// Whether the school's scale allows a mark. Marks given under earlier rules stay valid.
    package func gives(_ mark: String) -> Bool { givesOnes || MarkValue.plain(mark) != "1" }

    package static func of(school: UUID, in transaction: borrowing Transaction) throws -> AssessmentRules {
        try of(school: school, with: "null", in: transaction).rules
    }

    static func query(school: UUID, with figure: SQL = "null") -> SQL {
        """
        select five, four, three, fewest_marks, most_missed, retakes, counts_owed, behaviour, lesson_days, results_before, results_after,
            gives_ones, extracurricular_hours, school_id is not null as is_stored, figure
        from (select \(figure)::bigint as figure) extra left join assessment_rule on school_id = \(school)
        """
    }

    /// Reads the rules together with an integer SQL expression, which saves a page one statement.
    static func of(school: UUID, with figure: SQL, in transaction: borrowing Transaction) throws -> (rules: AssessmentRules, figure: Int?) {
        try transaction.record(query(school: school, with: figure)) { row -> (rules: AssessmentRules, figure: Int?) in
            let value: Int? = try row["figure"]
            guard try row["is_stored", as: Bool.self] else { return (AssessmentRules(), value) }
            let rules: AssessmentRules = try AssessmentRules(
                five: row["five"], four: row["four"], three: row["three"], fewestMarks: row["fewest_marks"], mostMissed: row["most_missed"],
                retakes: Retakes(rawValue: row["retakes"]) ?? .newer, countsOwed: row["counts_owed"],
                behaviour: Behaviour(rawValue: row["behaviour"]) ?? .pass, lessonDays: row["lesson_days"],
                resultsBefore: row["results_before"], resultsAfter: row["results_after"], givesOnes: row["gives_ones"],
                extracurricularHours: row["extracurricular_hours"])
            return (rules, value)
        } ?? (AssessmentRules(), nil)
    }

    func save(school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into assessment_rule (school_id, five, four, three, fewest_marks, most_missed, retakes, counts_owed, behaviour,
                lesson_days, results_before, results_after, gives_ones, extracurricular_hours)
            values (\(school), \(five), \(four), \(three), \(fewestMarks), \(mostMissed), \(retakes.rawValue), \(countsOwed),
                \(behaviour.rawValue), \(lessonDays), \(resultsBefore), \(resultsAfter), \(givesOnes), \(extracurricularHours))
            on conflict (school_id) do update set five = excluded.five, four = excluded.four, three = excluded.three,
                fewest_marks = excluded.fewest_marks, most_missed = excluded.most_missed, retakes = excluded.retakes,
                counts_owed = excluded.counts_owed, behaviour = excluded.behaviour, lesson_days = excluded.lesson_days,
                results_before = excluded.results_before, results_after = excluded.results_after,
                gives_ones = excluded.gives_ones, extracurricular_hours = excluded.extracurricular_hours
            """)
    }
}
