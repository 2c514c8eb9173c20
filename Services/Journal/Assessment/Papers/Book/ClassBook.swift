import Directory
import Foundation
import Kernel
import Paper
import Postgres
import Web

/// The class journal on paper (AR-2 to AR-6): all of it as one book, or the spreads of one gradebook.
enum ClassBook {
    /// Returns the whole class journal; the caller has checked that the user may see the class and its year.
    static func whole(_ shown: ClassPeriod, _ visit: Visit, in tx: borrowing Transaction) throws -> Paper {
        let subjects = try TaughtSubject.all(of: shown, in: tx)
        let stays = try shown.scope(visit, in: tx).stays
        let entries = try BookEntries(subjects, shown, only: Set(stays.byPupil.keys), in: tx)
        let head = try PaperHead(shown, visit, in: tx)
        var parts = subjects.flatMap { SubjectSpreads(subject: $0, entries: entries, shown: shown, visit: visit).parts }
        parts += try PupilSheets(entries: entries, shown: shown, head: head, visit: visit).parts(in: tx)
        parts += try SummaryReport.paperParts(ofClass: shown.record.id, year: shown.period.year, visit, in: tx)
        return head.paper(visit.tr("Class journal of %@", shown.record.name.text), binding: .book(certifiedBy: head.director), parts, visit)
    }

    /// The gradebook that the register's page shows, with the pupils of all classes that learn in it.
    static func register(_ visit: Visit, in tx: borrowing Transaction) throws -> Paper {
        let chosen = try RegisterPage.Choice(visit, in: tx)
        let shown = ClassPeriod(chosen.plan, key: chosen.period.key, today: visit.today)
        let subjects = try TaughtSubject.all(of: shown, in: tx).filter {
            $0.subject == chosen.subject && $0.group?.id == chosen.learners.part
        }
        let entries = try BookEntries(subjects, shown, only: nil, in: tx)
        let parts = subjects.flatMap { SubjectSpreads(subject: $0, entries: entries, shown: shown, visit: visit).parts }
        let nothing = Paper.Part(chosen.subject, blocks: [.text(visit.tr("Nothing was written down in this period"))])
        // Loose sheets have no facing pages to keep, so no empty one stands between them.
        let sheets = parts.map {
            Paper.Part($0.title, side: $0.side == .left ? .any : $0.side, blocks: $0.blocks, signatures: $0.signatures)
        }
        return try PaperHead(shown, visit, in: tx)
            .paper(
                "\(visit.tr("Class journal of %@", chosen.learners.title)), \(chosen.subject)", sheets.isEmpty ? [nothing] : sheets, visit)
    }
}
