extension Visit {
    /// Compares a creating form with the record that it has created before, so that a correction is never dropped without a word.
    ///
    /// - Parameters:
    ///   - stored: the contents of that record; nil if there is none.
    ///   - sent: the contents of the form.
    ///   - field: the field beside which a refusal is shown.
    /// - Returns: true if the contents are equal, so that nothing is to be done, and false if there is no record.
    /// - Throws: `FieldErrors` if the contents differ.
    public func isRepeat<Contents: Equatable>(of stored: Contents?, by sent: Contents, beside field: String) throws -> Bool {
        guard let stored else { return false }
        guard stored != sent else { return true }
        throw FieldErrors([field: tr("Not saved: this was already entered with other details. Correct that record, or open the form anew.")]
        )
    }
}
