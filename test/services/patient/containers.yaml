system: 1
name: patient
compose: ./compose.yaml
requests:
  home: { http: GET /, to: web }
