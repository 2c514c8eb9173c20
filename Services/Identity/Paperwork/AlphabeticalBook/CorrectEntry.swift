import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Corrects a pupil's address in the book, or a slip in his number.
struct CorrectEntry: Sendable {
    struct EntryInputs: Inputs {
        let file = Input.line("file", .tr("Number of the personal file"), maximumLength: 20).optional
        let address = Input.line("address", .tr("Home address"), maximumLength: BookList.longestAddress).optional
    }

    static let inputs = EntryInputs()

    static func answer(_ visit: Visit, _ forms: OrderForms) async throws -> Answer {
        let school = try visit.uuid("school")
        let pupil = try visit.uuid("person")
        let reader = try await visit.formReader()
        try await forms.change(visit) { tx, outbox in
            try BookEntry.lock(school, in: tx)
            guard let entry = try BookEntry.all(of: school, where: "b.person_id = \(pupil)", in: tx).first else { throw Problem.notFound }
            let (written, typed) = try reader.read(inputs.file, inputs.address)
            let isSame = written == nil || written == entry.file.description
            guard let file = isSame ? entry.file : FileNumber(written ?? "", surname: entry.name.surname) else {
                throw FieldErrors(inputs.file, visit.tr("Write a letter and a number, like К-41."))
            }
            // Nothing is written down again about somebody who was erased.
            let address = reader.has(inputs.address) && entry.name.surname != ErasedName.surname ? typed : entry.address
            guard file != entry.file || address != entry.address else { return }
            try tx.execute("update book_entry set address = \(address) where person_id = \(pupil) and school_id = \(school)")
            if file != entry.file { try renumber(entry, to: file, address: address, of: school, outbox, in: tx) }
            try Audit.note(.bookCorrected, by: visit.viewer.personID, school: school, detail: ["count": "1"], at: visit.now, in: tx)
        }
        return .seeOther(Routes.address("/identity/schools/{school}/alphabetical-book/{person}", school, pupil, query: ["saved": 1]))
    }

    private static func renumber(
        _ entry: BookEntry, to file: FileNumber, address: String?, of school: UUID, _ outbox: Outbox, in tx: borrowing Transaction
    ) throws {
        let old = entry.file
        try tx.execute(
            "update book_entry set person_id = null, address = null where person_id = \(entry.personID) and school_id = \(school)")
        // The former number is not given again, unless it stands apart from its letter's row: «К-4100» must not be followed by «К-4101».
        try tx.execute(
            """
            delete from book_entry b where b.school_id = \(school) and b.letter = \(old.letter) and b.number = \(old.number) and b.number > 1
                and not exists (select from book_entry k where k.school_id = b.school_id and k.letter = b.letter and k.number = b.number - 1)
            """)
        let taken = try tx.execute(
            """
            insert into book_entry as b (school_id, letter, number, person_id, address)
            values (\(school), \(file.letter), \(file.number), \(entry.personID), \(address))
            on conflict (school_id, letter, number) do update
                set person_id = excluded.person_id, address = excluded.address, is_provisional = false, told_version = null
            where b.person_id is null
            """)
        guard taken == 1 else { throw OrderRefused.fileNumberTaken }
        try Orders.repeatLines(where: "l.person_id = \(entry.personID) and l.school_id = \(school)", outbox, in: tx)
    }
}
