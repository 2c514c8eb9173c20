import Foundation
import Kernel
import Postgres

/// «Готовность к ЕГЭ» (JR-19): readiness for the state exam, by the year's last trial exam in each subject.
struct ExamReadiness: Sendable {
    /// The mark of the last trial exam in each subject, sorted by subject.
    let marks: [(subject: String, mark: Int)]

    /// Returns nil if none of the marks is for a trial exam.
    init?(_ marks: [WorkMark]) {
        var last: [String: Int] = [:]
        for mark in marks where mark.work.flatMap({ WorkKind(of: $0) }) == .trial {
            if let number = mark.countedNumber { last[mark.subject] = number }
        }
        guard !last.isEmpty else { return nil }
        self.marks = last.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    /// The number of subjects whose last trial exam was passed, with a 3 or better.
    var passed: Int { marks.count { $0.mark > 2 } }

    var percent: Int { passed * 100 / marks.count }
}
