import Foundation

extension Form {
    /// Reads a form with files; a value that is no text is left out, and so is a file that nobody has chosen.
    init(multipart body: Data, contentType: String) throws(Multipart.Refused) {
        self.init(parts: try Multipart(body, contentType: contentType).parts)
    }

    /// What was typed before the first file of a form that was too large to be read as a whole.
    init(beginning body: Data, contentType: String) {
        self.init(parts: Multipart.beginning(body, contentType: contentType))
    }

    private init(parts: [Multipart.Part]) {
        var values: [String: [String]] = [:]
        var files: [String: [FormFile]] = [:]
        for part in parts {
            if let name = part.fileName {
                if name.isEmpty, part.content.isEmpty { continue }
                files[part.name, default: []].append(FormFile(name: name, content: part.content))
            } else if let value = String(validating: part.content, as: UTF8.self) {
                values[part.name, default: []].append(value)
            }
        }
        self.init(values: values, files: files)
    }
}
