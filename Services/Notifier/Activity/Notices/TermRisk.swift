import Events
import Foundation
import Kernel
import Web

/// A period that is heading for «2» or «н/а» in a subject, by Journal's rule, while there is time to mend it.
struct TermRisk: Sendable, Equatable {
    let subject: String
    /// As the school calls it.
    let period: String
    /// The period's last day of lessons.
    let lastDay: Day
    let cause: TermRiskCause
    /// By the cause: the average in hundredths, the number of marks, or the number of missed lessons.
    let figure: Int

    /// The page of a new message to whoever teaches a child a subject, or else to his class teacher.
    static func addressOfTeacher(of subject: String, to child: UUID) -> String {
        Routes.address("/notifier/messages/new", query: ["child": child, "taught": subject])
    }
}

extension Notice {
    var termRisk: TermRisk? { if case .termRisk(let risk) = facts { risk } else { nil } }

    /// The result of a period, if it is «2» or «н/а».
    var failedPeriod: Mark? {
        guard let mark, mark.lessonNumber == nil else { return nil }
        return MarkValue.hasFailing(mark.value) || mark.value == "н/а" ? mark : nil
    }
}

extension Words {
    /// «Алгебра: пока выходит «2»».
    func headline(_ risk: TermRisk) -> String {
        risk.cause == .lowAverage
            ? tr("%@ is heading for a «2»", risk.subject) : tr("%@ may be left ungraded", risk.subject)
    }

    /// «средний балл 2,33; 2 четверть закончится 28 декабря».
    func detail(_ risk: TermRisk) -> String {
        let cause: String =
            switch risk.cause {
            case .lowAverage: tr("the average is %@", average(risk.figure))
            case .fewMarks where risk.figure == 0: tr("no marks yet")
            case .fewMarks: trn(risk.figure, "only %d mark", "only %d marks")
            case .missedLessons: trn(risk.figure, "%d lesson missed", "%d lessons missed")
            }
        return cause + "; " + tr("%@ ends on %@", format.term(risk.period), format.date(risk.lastDay))
    }

    private func average(_ hundredths: Int) -> String {
        let rest: Int = hundredths % 100
        return "\(hundredths / 100)\(language == .russian ? "," : ".")\(rest < 10 ? "0" : "")\(rest)"
    }
}
