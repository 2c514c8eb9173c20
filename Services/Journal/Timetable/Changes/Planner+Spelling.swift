import Kernel
import Web

extension Planner {
    /// Asks once about a probable slip in the subject of a lesson. Clashes are asked about second, so whoever saves in spite of one has
    /// settled the spelling.
    func checkSpelling(ofSubject subject: String, on day: Day, _ reader: FormReader) throws {
        guard !reader.has(Input.anyway) else { return }
        try reader.visit.checkSpelling(ofSubject: subject, in: reader.form, among: subjects(inYearWith: day))
    }
}
