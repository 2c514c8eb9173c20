import Kernel
import Web

extension Planner {
    /// Asks the user once to confirm a subject that looks misspelled.
    /// Clashes are asked about afterwards, so a form that overrides a clash skips this check.
    func checkSpelling(ofSubject subject: String, on day: Day, _ reader: FormReader) throws {
        guard !reader.has(Input.anyway) else { return }
        try reader.visit.checkSpelling(ofSubject: subject, in: reader.form, among: subjects(inYearWith: day))
    }
}
