import Foundation
import Kernel
import Web

extension JournalAPI {
    enum MarkCode: String, APIChoice {
        case five = "5"
        case four = "4"
        case three = "3"
        case two = "2"
        case one = "1"
        case pass, fail, exempt, notAssessed, exemplary, satisfactory, unsatisfactory

        private static let words: [String: MarkCode] = [
            AssessmentRules.pass: .pass, AssessmentRules.fail: .fail, "осв": .exempt, AssessmentRules.notAssessed: .notAssessed,
            "обр": .exemplary, "уд": .satisfactory, "неуд": .unsatisfactory,
        ]

        /// Reads the column `value` of a mark or a result.
        init?(stored value: String) {
            guard let code = MarkCode(rawValue: value) ?? Self.words[value] else { return nil }
            self = code
        }
    }

    /// An excused absence is an absence like any other, because an excuse is a reason.
    enum AbsenceKind: String, APIChoice {
        case absent, late
    }

    enum TermMarkKind: String, APIChoice {
        case term, year, exam, final
    }

    /// What marks and absences have in common: a pupil in a lesson.
    struct Entry: Sendable {
        let id: UUID
        let pupilID: UUID
        let lessonID: UUID
        let classID: UUID
        let day: Day
        let lessonNumber: Int
        let subject: CodedSubjects.Subject

        static func fields<Row: APIObject>(_ entry: @escaping @Sendable (Row) -> Entry) -> [APIField<Row>] {
            [
                APIField("id", "The entry's identifier, as in events. A correction keeps it.") { entry($0).id },
                APIField("pupil_id", "The pupil.") { entry($0).pupilID },
                APIField("lesson_id", "The lesson, as in events.") { entry($0).lessonID },
                APIField("class_id", "The lesson's class, or its elective course, which the list of classes omits.") { entry($0).classID },
                APIField("day", "The day of the lesson.") { entry($0).day },
                APIField("lesson_number", "The lesson's number in its day.") { entry($0).lessonNumber },
                APIField("subject", "The subject's code; `other` unless it has one of the usual names.") { entry($0).subject.code },
                APIField("subject_id", "The same for all entries of the school that name the subject alike.") { entry($0).subject.id },
            ]
        }
    }

    struct Absence: APIRow {
        let entry: Entry
        let kind: AbsenceKind
        let lateMinutes: Int?

        static let fields: [APIField<Self>] =
            Entry.fields { $0.entry } + [
                APIField("kind", "Whether the pupil missed the lesson, for whatever reason, or came late.") { $0.kind },
                APIField("late_minutes", "How late the pupil came, if the teacher has noted it.") { $0.lateMinutes },
            ]

        var cursor: APICursor { APICursor(day: entry.day, id: entry.id) }
    }

    struct Mark: APIRow {
        let entry: Entry
        let value: MarkCode
        let tenths: Int
        let work: Int
        let part: Int
        let attempt: Int
        let isReplaced: Bool

        static let fields: [APIField<Self>] = Entry.fields { $0.entry } + ownFields
        private static let ownFields: [APIField<Self>] = [
            APIField("value", "The mark, without its plus or minus.") { $0.value },
            APIField("weight_tenths", "The work's weight in tenths; 0 for a mark that never counts.") { $0.tenths },
            APIField("work", "Which of the lesson's works the mark is for, from 1.") { $0.work },
            APIField("part", "Which part of the work the mark is for, from 1.") { $0.part },
            APIField("attempt", "Which attempt the mark is for; from 2 it is a retake.") { $0.attempt },
            APIField("is_replaced", "Whether another attempt counts instead, by the school's rule for retakes.") { $0.isReplaced },
        ]

        var cursor: APICursor { APICursor(day: entry.day, id: entry.id) }
    }

    struct TermMark: APIRow {
        let id: UUID
        let pupilID: UUID
        let year: Int
        let grade: Int
        let part: ResultPart
        let subject: CodedSubjects.Subject
        let value: MarkCode

        static let fields: [APIField<Self>] = [
            APIField("id", "The mark's identifier, as in events. A correction keeps it.") { $0.id },
            APIField("pupil_id", "The pupil.") { $0.pupilID },
            APIField("year", "The calendar year in which the school year began.") { $0.year },
            APIField("grade", "The pupil's year of study.") { $0.grade },
            APIField("kind", "Whether the mark is for a term, the year or an examination, or is the final one.") { $0.kind },
            APIField("term", "The number of the quarter, trimester or half-year, from 1; null for other kinds.") { $0.term },
            APIField("subject", "The subject's code; `other` unless it has one of the usual names.") { $0.subject.code },
            APIField("subject_id", "The subject, as in marks and absences.") { $0.subject.id },
            APIField("value", "The mark.") { $0.value },
        ]

        var cursor: APICursor { APICursor(number: Int64(year), id: id) }

        private var term: Int? { if case .period(let number) = part { number } else { nil } }

        private var kind: TermMarkKind {
            switch part {
            case .period: .term
            case .year: .year
            case .exam: .exam
            case .final: .final
            }
        }
    }
}
