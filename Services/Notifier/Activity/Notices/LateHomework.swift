import Foundation
import Kernel
import Web

/// What stands beside a subject in a list of homework.
enum HomeworkLine: Sendable, Equatable {
    case task(String)
    case nothingSet
    case notWritten

    var task: String? { if case .task(let text) = self { text } else { nil } }
}

/// Homework for the next school day that was entered or changed after the daily digest.
struct LateHomework: Codable, Sendable, Equatable {
    let subject: String
    /// Nil if the teacher has said that there is none.
    let text: String?
    let due: Day
    /// When that day's lessons begin, after which no alert is sent.
    let staleAt: Date
}

extension Notice {
    var lateHomework: LateHomework? { if case .lateHomework(let homework) = facts { homework } else { nil } }
}

extension Words {
    func text(of line: HomeworkLine) -> String {
        switch line {
        case .task(let text): text
        case .nothingSet: tr("no homework")
        case .notWritten: tr("the teacher has not entered it yet")
        }
    }

    func line(_ homework: LateHomework) -> String {
        let task: String = homework.text ?? text(of: .nothingSet)
        return tr("Homework for %@ (%@): %@", format.date(homework.due), subjectInSentence(homework.subject), task)
    }
}
