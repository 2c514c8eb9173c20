import Events
import Foundation
import Paper
import Spreadsheet
import Web

extension MealSheets {
    /// The printable meal sheets, each class on a new page; several classes are preceded by a summary.
    var paper: Paper {
        let parts = sheets.map(part(of:))
        return naming.paper(naming.visit.tr("Meal sheet"), parts.count == 1 ? parts : [summary] + parts)
    }

    private var notices: [Paper.Block] { naming.notClosed.map { [.notice($0)] } ?? [] }

    private var summary: Paper.Part {
        let blocks = notices + [.table(tableOfClasses)]
        return Paper.Part(naming.visit.tr("All classes"), blocks: blocks, signatures: naming.signaturesOfSchool)
    }

    private func part(of sheet: MealSheet) -> Paper.Part {
        let visit = naming.visit
        let groups = groups(of: sheet)
        let head = head(of: sheet, groups).map { "\($0.title): \($0.count)" }.joined(separator: ". ")
        let pupils: DataTable = tableOfPupils(sheet, groups, withAccounts: !hasOpeningBalances)
        let isOnlyCorrected: Bool = omitsZeros && sheet.fed.isEmpty && !sheet.corrections.isEmpty
        var blocks: [Paper.Block] = notices
        if !isOnlyCorrected { blocks += [.text("\(head). \(legend)"), .table(pupils)] }
        if let corrections = tableOfCorrections(sheet) {
            blocks += [.heading(visit.tr("Corrections of closed months")), .table(corrections)]
        }
        if let accounts = tableOfAccounts(sheet) {
            blocks += [.heading(visit.tr("Accounts in the month")), .table(accounts), .text(legendOfAccounts(sheet))]
        }
        if !isOnlyCorrected { blocks += [.table(tableOfDays(sheet))] }
        let teacher = Paper.Signature(
            visit.tr("Class teacher"), name: sheet.classID.map { naming.roster.signer(.classTeacher, of: $0) } ?? "")
        // A row's days and sums would lead the accountant from a name to its account (D-05), so she signs her own copy.
        let others = naming.isNamed ? [naming.signatureOfDirector] : naming.signaturesOfSchool
        return Paper.Part(
            naming.schoolClass(sheet.classID), orientation: .landscape, blocks: blocks, signatures: [teacher] + others)
    }
}
