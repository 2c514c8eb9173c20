import Kernel

extension Field {
    /// This field with a hidden `<name>-asked`, which enables ``Visit/checkSpelling(ofSubject:in:field:among:)``.
    public var askingAboutSpelling: Field {
        var field = self
        field.spelling = wrong == nil || value.isEmpty ? "-" : value
        return field
    }
}

extension Visit {
    /// Asks once whether a typed subject is a misspelling. A program, which sends no `<field>-asked`, is not asked.
    ///
    /// - Parameters:
    ///   - subject: as it was read from the form.
    ///   - form: the form that was sent.
    ///   - field: the name of the subject's field, drawn with ``Field/askingAboutSpelling``.
    ///   - known: the school's own subjects.
    /// - Throws: ``FieldErrors`` with the question beside the field.
    public func checkSpelling(ofSubject subject: String, in form: Form, field: String = "subject", among known: [String]) throws {
        guard let asked = form["\(field)-asked"], asked.foldedLine != subject.foldedLine,
            let meant = SchoolSubjects.meant(by: subject, among: known)
        else { return }
        throw FieldErrors([field: tr("«%@»? Correct it, or send the form again to keep «%@».", meant, subject)])
    }
}
