import Web

/// The fields that describe a book, for adding it and for editing it.
struct BookInputs: Inputs, ReadableInput {
    let title = Input.line("title", .tr("Title"), maximumLength: BookFacts.longest).ifEmpty(.tr("What is the book called?"))
        .checked(.tr("What is the book called?")) { title, _ in !BookFacts.plain(title).isEmpty }
    let author = Input.line("author", .tr("Author"), maximumLength: BookFacts.longest).or("")
    let kind = Input.choice("kind", .tr("Kind"), of: BookFacts.Kind.allCases) { kind in Phrase { $0.kind(of: kind) } }.or(.other)
    let subject = Input.line("subject", .tr("Subject"), maximumLength: 100, hint: .tr("Of a textbook.")).optional
    /// The subject about whose spelling the form has asked, which `checkSpelling` reads.
    let askedSubject = Input.raw("subject-asked").optional
    let grades = Input.line("grades", .tr("For class"), maximumLength: 100, hint: .tr("Of a textbook: 7 or 7-9."))
        .converted(.tr("Write it like 7 or 7-9."), read: { Grades($0) }, written: { $0.text }).optional
    let year = Input.whole("year", .tr("Year"), in: 1500...2100).explained(.tr("Write a year like 2023.")).optional
    let isbn = Input.line("isbn", .tr("ISBN"), maximumLength: 100, hint: .tr("A scanner reads it from the back of the book."))
        .converted(.tr("An ISBN has 13 digits, or 10 in old books."), read: { BookFacts.isbn($0) }, written: { $0 }).optional

    func value(in reader: FormReader, noting errors: inout FieldErrors) -> BookFacts? {
        let title = reader.read(title, noting: &errors)
        let author = reader.read(author, noting: &errors)
        let facts = BookFacts(
            kind: reader[kind] ?? .other, title: title ?? "", author: author ?? "", year: reader.read(year, noting: &errors),
            isbn: reader.read(isbn, noting: &errors), subject: reader.read(subject, noting: &errors),
            grades: reader.read(grades, noting: &errors))
        do {
            try reader.visit.checkSpelling(ofSubject: facts.subject ?? "", in: reader.form, among: [])
        } catch {
            errors[subject] = (error as? FieldErrors)?[subject]
        }
        return errors.messages.isEmpty ? facts : nil
    }

    /// Renders the fields, filled from `facts`, which is nil for a new book.
    func fields(in form: FormRenderer, _ facts: BookFacts?) -> [Field] {
        [
            form.field(title, facts?.title), form.field(author, facts?.author), form.field(kind, facts?.kind ?? .textbook),
            form.field(subject, facts?.subject).askingAboutSpelling, form.field(grades, facts?.grades),
            form.field(year, facts?.year), form.field(isbn, facts?.isbn),
        ]
    }
}

/// The fields that add copies: their inventory numbers, or how many there are.
struct CopyInputs: Inputs {
    let numbers = Input.text(
        "numbers", .tr("Inventory numbers"), maximumLength: 500_000,
        hint: .tr("One after another with commas; 1001-1030 means all of them.")
    )
    .converted(
        .tr("These inventory numbers are too long or too many."), read: { InventoryNumbers.read($0) },
        written: { $0.joined(separator: ", ") }
    )
    .checked(.tr("Not more than 2000 at once.")) { numbers, _ in numbers.count <= InventoryNumbers.maximumCount }.or([])
    let count = Input.whole(
        "copies", .tr("Or how many copies"), in: 0...InventoryNumbers.maximumCount, hint: .tr("Where they have no numbers.")
    )
    .optional
}
